package io.upm.agent.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.action.ActionContext;
import org.junit.jupiter.api.Test;

class ProgressRateTest {
  @Test
  void aLongStepShowsItsRateAndTheRemainingTime() {
    var rate = new ProgressRate();
    assertThat(rate.describe(new ActionContext.Progress(0, 10L << 30, "uploading"), 0))
        .isEqualTo("uploading");
    assertThat(
            rate.describe(
                new ActionContext.Progress(100 << 20, 10L << 30, "uploading"), 10_000_000_000L))
        .isEqualTo("uploading (10.0 MiB/s, about 16 min left)");
    assertThat(rate.describe(new ActionContext.Progress(3, 9, "replaying"), 11_000_000_000L))
        .isEqualTo("replaying");
  }
}
