package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class QuietPeriodsTest {
  @Test
  void aPeriodCoversOneNamespace() throws InterruptedException {
    var periods = new QuietPeriods(Duration.ofHours(1));
    periods.beginWhenIdle("shop");
    assertThat(periods.isQuiet("shop")).isTrue();
    assertThat(periods.isQuiet("blog")).isFalse();
  }

  @Test
  void continualFailoversLeaveTimeForOtherWork() {
    var periods = new QuietPeriods(Duration.ofMillis(200));
    Awaitility.await()
        .pollInterval(Duration.ofMillis(10))
        .untilAsserted(() -> {
          periods.begin("shop");
          assertThat(periods.isQuiet("shop")).isFalse();
        });
  }
}
