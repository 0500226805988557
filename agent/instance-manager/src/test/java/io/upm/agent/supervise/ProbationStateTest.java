package io.upm.agent.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.plugin.ProbationFiles.Failure;
import io.upm.agent.plugin.ProbationFiles.Probation;
import io.upm.agent.protocol.v1.ProbationReport;
import io.upm.agent.report.Phase;
import io.upm.agent.supervise.ProbationEvent.Began;
import io.upm.agent.supervise.ProbationEvent.Dropped;
import io.upm.agent.supervise.ProbationEvent.Ended;
import io.upm.agent.supervise.ProbationEvent.FallbackFailed;
import io.upm.agent.supervise.ProbationEvent.FallbackStarting;
import io.upm.agent.supervise.ProbationEvent.KeepsFailing;
import io.upm.agent.supervise.ProbationEvent.Loading;
import io.upm.agent.supervise.ProbationEvent.Recovered;
import io.upm.agent.supervise.ProbationEvent.Rejected;
import io.upm.agent.supervise.ProbationEvent.TimePassed;
import io.upm.agent.supervise.ProbationEvent.Verified;
import io.upm.agent.supervise.ProbationStage.AwaitingStart;
import io.upm.agent.supervise.ProbationStage.FirstHour;
import io.upm.agent.supervise.ProbationStage.Suspended;
import io.upm.agent.supervise.ProbationStage.Verifying;
import io.upm.host.archive.PluginKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProbationStateTest {
  private static final PluginKey OLD = new PluginKey("toy", "1.0.0", "01".repeat(32));
  private static final PluginKey NEW = new PluginKey("toy", "1.1.0", "02".repeat(32));
  private static final PluginKey NEWER = new PluginKey("toy", "1.2.0", "03".repeat(32));
  private static final Probation PROBATION =
      new Probation(NEW, OLD, Instant.EPOCH.plus(ProbationState.DURATION));
  private static final Began BEGAN = new Began(PROBATION, /* isEngineReady= */ true);

  private Instant now = Instant.EPOCH;
  private ProbationState state = ProbationState.INITIAL;

  private void apply(ProbationEvent... events) {
    for (ProbationEvent event : events) {
      state = state.after(event, now);
    }
  }

  private void pass(Duration time) {
    now = now.plus(time);
    apply(new TimePassed(/* hasEngineProcess= */ true));
  }

  private ProbationReport reportWith(PluginKey active) {
    return state.report(active.digest()::equals, now);
  }

  @Test
  void aSoundVersionPassesEveryStage() {
    assertThat(state.planProbation(NEW, OLD, Phase.RUNNING, now)).isEqualTo(PROBATION);
    apply(BEGAN);
    pass(Duration.ofSeconds(5));
    assertThat(state.stage()).isEqualTo(new Verifying(PROBATION));
    assertThat(reportWith(NEW).getVerifying()).isTrue();

    apply(new Verified(NEW));
    assertThat(state.stage()).isEqualTo(new FirstHour(PROBATION));
    assertThat(reportWith(NEW))
        .isEqualTo(ProbationReport.newBuilder().setFallbackDigest(OLD.digest()).build());
    assertThat(state.endsWithEngineStart(now)).isFalse();

    pass(ProbationState.DURATION);
    assertThat(state.stage()).isEqualTo(new AwaitingStart(PROBATION));
    assertThat(reportWith(NEW)).isEqualTo(ProbationReport.getDefaultInstance());
    assertThat(state.endsWithEngineStart(now)).isTrue();

    apply(new Ended());
    assertThat(state).isEqualTo(ProbationState.INITIAL);
    assertThat(state.isIdle()).isTrue();
  }

  @Test
  void anEngineThatIsUnreadyOrStopsVerifiesNothing() {
    apply(new Began(PROBATION, /* isEngineReady= */ false));
    assertThat(state.stage()).isEqualTo(new FirstHour(PROBATION));

    apply(BEGAN, new TimePassed(/* hasEngineProcess= */ false));
    assertThat(state.stage()).isEqualTo(new FirstHour(PROBATION));
  }

  @Test
  void aLateProbeOfThePreviousVersionDoesNotVerifyTheNewOne() {
    apply(BEGAN, new Verified(OLD));

    assertThat(state.isVerifying(NEW)).isTrue();
    assertThat(state.isVerifying(OLD)).isFalse();
  }

  @Test
  void afterTheHourOnlyAnEngineThatIsNotRunningHasAFallback() {
    apply(BEGAN, new Verified(NEW));
    assertThat(state.fallbackOf(NEW, Phase.RUNNING, now)).contains(OLD);
    assertThat(state.fallbackOf(OLD, Phase.RUNNING, now)).isEmpty();

    assertThat(state.fallbackOf(NEW, Phase.RUNNING, PROBATION.until())).isEmpty();
    assertThat(state.fallbackOf(NEW, Phase.WAITING, PROBATION.until())).contains(OLD);
  }

  @Test
  void onlyAVerifiedVersionBecomesTheNextFallback() {
    apply(BEGAN);
    assertThat(state.planProbation(NEWER, NEW, Phase.RUNNING, now).fallback()).isEqualTo(OLD);

    apply(new Verified(NEW));
    assertThat(state.planProbation(NEWER, NEW, Phase.RUNNING, now).fallback()).isEqualTo(NEW);
  }

  @Test
  void aSuspensionOutlastsTheHourAndResumesWhereTheProbationIsThen() {
    apply(BEGAN, new Verified(NEW), new FallbackStarting(), new FallbackStarting());
    assertThat(state.stage()).isEqualTo(new Suspended(new FirstHour(PROBATION)));
    assertThat(state.fallbackOf(NEW, Phase.RUNNING, now)).contains(OLD);

    pass(ProbationState.DURATION);
    assertThat(state.isSuspended()).isTrue();

    apply(new FallbackFailed());
    assertThat(state.stage()).isEqualTo(new AwaitingStart(PROBATION));
  }

  @Test
  void eventsOfAProbationThatHasEndedChangeNothing() {
    apply(new Verified(NEW), new FallbackStarting(), new FallbackFailed(), new Ended());

    assertThat(state).isEqualTo(ProbationState.INITIAL);
  }

  @Test
  void aRejectionOutlastsTheProbationAndExpiresAfterAnHour() {
    apply(BEGAN, new FallbackStarting(), new Rejected(NEW, "probe failed"), new Ended());
    pass(ProbationState.DURATION);
    assertThat(state.isSuspended()).isFalse();
    assertThat(state.isIdle()).isFalse();
    assertThat(reportWith(OLD).getFailure()).isEqualTo("probe failed");
    assertThat(reportWith(OLD).getFailed().getDigest()).isEqualTo(NEW.digest());

    pass(Duration.ofSeconds(1));
    assertThat(state).isEqualTo(ProbationState.INITIAL);
  }

  @Test
  void aRejectionEndsWhenTheRuntimeDropsThatVersion() {
    apply(new Rejected(NEW, "probe failed"), new Dropped(OLD.digest()));
    assertThat(state.rejection()).isPresent();

    apply(new Dropped(NEW.digest()));
    assertThat(state.rejection()).isEmpty();
  }

  @Test
  void aFailedPrecheckLeavesTheActiveVersionOnProbation() {
    apply(BEGAN, new Rejected(NEWER, "it doesn't load"));

    assertThat(state.stage()).isEqualTo(new Verifying(PROBATION));
    assertThat(reportWith(NEW).getFailed().getVersion()).isEqualTo("1.2.0");
  }

  @Test
  void aLastingFaultIsReportedForTheActiveVersionUntilItStops() {
    apply(new KeepsFailing(OLD, "metrics failed"));
    assertThat(reportWith(OLD).getFailure()).isEqualTo("metrics failed");
    assertThat(reportWith(NEW).getFailure()).isEmpty();

    pass(ProbationState.FAULT_EXPIRY);
    assertThat(state).isEqualTo(ProbationState.INITIAL);
  }

  @Test
  void aRejectionIsReportedBeforeALastingFault() {
    apply(new Rejected(NEW, "probe failed"), new KeepsFailing(OLD, "metrics failed"));

    assertThat(reportWith(OLD).getFailure()).isEqualTo("probe failed");
  }

  @Test
  void theNextAgentContinuesWithoutVerifyingAgain() {
    var rejection = Optional.of(new Failure(NEWER, "probe failed", PROBATION.until()));
    var recovered = new Recovered(Optional.of(PROBATION), rejection);

    apply(recovered);

    assertThat(state.stage()).isEqualTo(new FirstHour(PROBATION));
    assertThat(state.rejection()).isEqualTo(rejection);
    assertThat(ProbationState.INITIAL.after(recovered, PROBATION.until()).stage())
        .isEqualTo(new AwaitingStart(PROBATION));
  }

  @Test
  void anExitCountsAgainstALoadedVersionForTwoMinutes() {
    apply(new Loading(), BEGAN);
    pass(ProbationState.STABLE_AFTER);
    assertThat(state.stableAt()).isPresent();

    pass(Duration.ofSeconds(1));
    assertThat(state.stableAt()).isEmpty();
  }
}
