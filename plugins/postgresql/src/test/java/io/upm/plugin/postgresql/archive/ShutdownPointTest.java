package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShutdownPointTest {
  private static final String RECORD =
      "rmgr: XLOG        len (rec/tot):    114/   114, tx:          0, lsn: 1/00000028, prev 0/FF000F10, desc: CHECKPOINT_SHUTDOWN redo 1/28; tli 2; prev tli 2";

  private static Map<String, String> control(String state, String checkpoint) {
    return Map.of(
        "Database cluster state",
        state,
        ShutdownPoint.CHECKPOINT,
        checkpoint,
        ShutdownPoint.TIMELINE,
        "2",
        "Bytes per WAL segment",
        "16777216");
  }

  @Test
  void endsAtTheRecordAndTheFileBeforeTheCheckpoint() {
    assertThat(ShutdownPoint.of(control("shut down", "1/28"), RECORD))
        .isEqualTo(new ShutdownPoint(0xFF000F10L, "0000000200000000000000FF"));
  }

  @Test
  void refusesACrashedServerAndAStandby() {
    for (String state : List.of("in production", "shutting down", "shut down in recovery")) {
      assertThatThrownBy(() -> ShutdownPoint.of(control(state, "1/28"), RECORD))
          .hasMessageContaining(state);
    }
  }

  @Test
  void refusesRecordsInTheFileThatIsNeverArchived() {
    assertThatThrownBy(() -> ShutdownPoint.of(control("shut down", "1/F10"), RECORD))
        .hasMessageContaining("did not complete its last WAL file");
  }
}
