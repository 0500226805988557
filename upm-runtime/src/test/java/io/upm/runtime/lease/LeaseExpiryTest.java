package io.upm.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaseExpiryTest {
  private final LeaseExpiry vacancy = new LeaseExpiry("b", Duration.ofSeconds(5));

  @Test
  void countsFromWhenItSawTheLastRenewalWhateverTheHoldersClockSays() {
    assertThat(left(lease("a", "1", 5), 100)).hasSeconds(5);
    assertThat(left(lease("a", "1", 5), 104)).hasSeconds(1);
    assertThat(left(lease("a", "2", 5), 105)).hasSeconds(5);
    assertThat(left(lease("a", "2", 5), 110)).isZero();
  }

  @Test
  void waitsForAsLongAsTheHolderAskedFor() {
    assertThat(left(lease("a", "1", 15), 100)).hasSeconds(15);
    assertThat(left(lease("a", "2", null), 100)).hasSeconds(5);
  }

  @Test
  void takesAtOnceWhatNoProcessHolds() {
    assertThat(left(null, 100)).isZero();
    assertThat(left(lease("", "1", 5), 100)).isZero();
    assertThat(left(lease("b", "2", 5), 100)).isZero();
  }

  @Test
  void waitsForTheHolderOfALeaseThatWasDeleted() {
    left(lease("a", "1", 5), 100);

    assertThat(left(null, 101)).hasSeconds(4);
  }

  @Test
  void givesTheLeaderAHeadStartWhenTheApiServerWasUnavailable() {
    left(lease("a", "1", 5), 100);
    vacancy.onRequestFailed(Duration.ofSeconds(101).toNanos());
    assertThat(left(lease("a", "1", 5), 101)).hasSeconds(4);

    vacancy.onRequestFailed(Duration.ofSeconds(107).toNanos());

    assertThat(left(lease("a", "1", 5), 107)).isEqualTo(LeaseExpiry.HEAD_START);
  }

  private Duration left(@Nullable Lease lease, int second) {
    return vacancy.remaining(lease, Duration.ofSeconds(second).toNanos());
  }

  private static Lease lease(String holder, String version, @Nullable Integer seconds) {
    return new LeaseBuilder()
        .withNewMetadata()
        .withResourceVersion(version)
        .endMetadata()
        .withNewSpec()
        .withHolderIdentity(holder)
        .withLeaseDurationSeconds(seconds)
        .withRenewTime(ZonedDateTime.parse("2001-01-01T00:00:00Z"))
        .endSpec()
        .build();
  }
}
