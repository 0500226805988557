package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class BinlogPurgeTest {
  @Test
  void logsArePurgedByTheirShareTheFreeSpaceAndTheirNumber() {
    assertThat(BinlogPurge.countExcess(List.of(50L, 50L, 50L), 1000, 500)).isZero();
    assertThat(BinlogPurge.countExcess(List.of(150L, 50L, 50L), 1000, 500)).isOne();
    assertThat(BinlogPurge.countExcess(List.of(5L, 5L, 5L), 1000, 0)).isEqualTo(2);
    assertThat(BinlogPurge.countExcess(Collections.nCopies(5003, 0L), 1000, 500)).isEqualTo(3);
  }
}
