package io.upm.plugin.kafka.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LogPositionTest {
  @Test
  void aReplicaThatRetentionHasShrunkBeatsALargerStaleOne() {
    assertThat(best(new LogPosition(0, 0, 300), new LogPosition(104, 0, 330))).isEqualTo(1);
  }

  @Test
  void aLaterEpochBeatsTheUncommittedTailOfAnOldLeader() {
    assertThat(best(new LogPosition(0, 3, 500), new LogPosition(0, 4, 330))).isEqualTo(1);
  }

  @Test
  void aReplicaWhoseRecordsHaveAllExpiredBeatsOnlyThoseThatEndBeforeIt() {
    var expired = new LogPosition(330, 0, 330);

    assertThat(best(new LogPosition(0, 2, 300), expired)).isEqualTo(1);
    assertThat(best(expired, new LogPosition(0, 2, 331))).isEqualTo(1);
  }

  private static int best(LogPosition first, LogPosition second) {
    return LogPosition.mostComplete(Map.of(0, first, 1, second));
  }
}
