package io.upm.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.GrpcCallStatus.ProgressStatus;
import org.junit.jupiter.api.Test;

class RestoreWaitTest {
  @Test
  void aPercentageNeverStandsAlone() {
    var half = new ProgressStatus(1L, 2L, 50, null, null);

    assertThat(RestoreWait.progressText(null, half)).isEqualTo("in progress (50%)");
    assertThat(RestoreWait.progressText("copying", half)).isEqualTo("copying (50%)");
    assertThat(RestoreWait.progressText("", null)).isEmpty();
  }
}
