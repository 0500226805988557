package io.upm.cli.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.upm.api.FailoverRecordSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PrimaryChangeActionTest {
  @Test
  void aSwitchoverThatARestartCompletesHasNotFailed() {
    FailoverRecordSpec switchover = record(18, "db-0", "Abandoned");

    assertThat(
            PrimaryChangeAction.findAbandoned(
                List.of(switchover, record(20, "db-1", "Abandoned")), "db-1"))
        .isEmpty();
    assertThat(
            PrimaryChangeAction.findAbandoned(
                List.of(switchover, record(20, "db-0", "Done")), "db-1"))
        .contains(switchover);
  }

  private static FailoverRecordSpec record(int epoch, String from, String result) {
    return new ObjectMapper()
        .convertValue(
            Map.of("epoch", epoch, "from", from, "result", result), FailoverRecordSpec.class);
  }
}
