package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class RestoreFromSpecTest {
  @Test
  void defaultsToTheOnlyRestoreActionAlsoWithoutABackup() {
    var from = new RestoreFromSpec(null, null, null, null, "store");

    assertThat(from.call("db-0", "acme", Set.of("load")).action()).isEqualTo("load");
    assertThat(from.call("db-0", "acme", Set.of("load", "restore")).action()).isEqualTo("restore");
  }
}
