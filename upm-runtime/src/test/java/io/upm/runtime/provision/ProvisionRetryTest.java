package io.upm.runtime.provision;

import static io.upm.runtime.provision.Declarations.NOW;
import static io.upm.runtime.provision.Declarations.SOURCE;
import static io.upm.runtime.provision.Declarations.call;
import static io.upm.runtime.provision.Declarations.given;
import static io.upm.runtime.provision.Declarations.noted;
import static io.upm.runtime.provision.Declarations.user;
import static io.upm.runtime.provision.Declarations.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.runtime.provision.ProvisionView.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a declaration is applied again after a transient failure. */
class ProvisionRetryTest {
  private DatabaseUser user = user("");
  private Instant primaryStarted = NOW.minus(Duration.ofDays(1));

  @Test
  void theDelayDoublesUpToFiveMinutes() {
    var delays = new ArrayList<Long>();
    Instant now = NOW;
    while (delays.size() < 8) {
      long delay = secondsUntilRetryOfFailureAt(now);
      delays.add(delay);
      now = now.plusSeconds(delay);
    }

    assertThat(delays).containsExactly(15L, 15L, 30L, 60L, 120L, 240L, 300L, 300L);
  }

  /** For example, a Kafka topic with three replicas fails until the third broker is up. */
  @Test
  void aFailureInAStartingSetIsRetriedSoonHoweverLongTheObjectWaited() {
    noted(view(user, new PrimaryUnit(Optional.empty(), "a Unit is ready"), "7", NOW));
    primaryStarted = NOW.plus(Duration.ofHours(1));

    assertThat(secondsUntilRetryOfFailureAt(primaryStarted.plusSeconds(20))).isEqualTo(20);
  }

  /** Writing the status triggers no reconcile, so the first decision has to request it. */
  @Test
  void theFirstFailureOfAReadyObjectRequestsAnEarlyRecheck() {
    user = given(user);
    Instant due = NOW.plus(DriftCheckScheduler.INTERVAL);
    GrpcCall failed = failedCallAt(due);

    assertThat(DecideProvision.decide(at(due, failed)).recheck()).contains(Duration.ofSeconds(15));
  }

  private long secondsUntilRetryOfFailureAt(Instant time) {
    GrpcCall failed = failedCallAt(time);
    noted(at(time, failed));
    long seconds = 0;
    while (seconds < 3600
        && DecideProvision.decide(at(time.plusSeconds(seconds), failed)).step()
            != Step.RETRY_CALL) {
      seconds++;
    }
    return seconds;
  }

  private GrpcCall failedCallAt(Instant time) {
    return call(noted(at(time)), Phase.FAILED, ProvisionCall.RETRIES + 1, Map.of());
  }

  private ProvisionView at(Instant now, GrpcCall... calls) {
    var timing = new Timing(Optional.empty(), Optional.of(primaryStarted), Optional.of(now));
    return Declarations.with(view(user, SOURCE, "7", now, calls), false, timing);
  }
}
