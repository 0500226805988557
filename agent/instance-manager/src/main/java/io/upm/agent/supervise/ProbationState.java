package io.upm.agent.supervise;

import io.upm.agent.plugin.ProbationFiles.Failure;
import io.upm.agent.plugin.ProbationFiles.Probation;
import io.upm.agent.protocol.v1.PluginRef;
import io.upm.agent.protocol.v1.ProbationReport;
import io.upm.agent.report.Phase;
import io.upm.agent.supervise.ProbationStage.AwaitingStart;
import io.upm.agent.supervise.ProbationStage.FirstHour;
import io.upm.agent.supervise.ProbationStage.OnProbation;
import io.upm.agent.supervise.ProbationStage.Stable;
import io.upm.agent.supervise.ProbationStage.Suspended;
import io.upm.agent.supervise.ProbationStage.Verifying;
import io.upm.host.archive.PluginKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The state machine of {@link PluginProbation}. Has no side effects.
 *
 * <p>A rejection is not a stage, because it is about another version than the active one, which may
 * be on probation itself.
 *
 * @param rejection the version that is refused
 * @param lastingFault a repeated fault of a version without a fallback, which is only reported
 * @param stableAt from when an exit of the agent no longer counts against the loaded version
 */
record ProbationState(
    ProbationStage stage,
    Optional<Failure> rejection,
    Optional<Failure> lastingFault,
    Optional<Instant> stableAt) {
  static final ProbationState INITIAL =
      new ProbationState(new Stable(), Optional.empty(), Optional.empty(), Optional.empty());

  /** How long a probation and a rejection last. */
  static final Duration DURATION = Duration.ofHours(1);

  /** An agent that has run for this long with a version doesn't crash because of it. */
  static final Duration STABLE_AFTER = Duration.ofMinutes(2);

  /** It is longer than the intervals at which the agent repeats its calls. */
  static final Duration FAULT_EXPIRY = Duration.ofSeconds(90);

  /** The transition function. */
  ProbationState after(ProbationEvent event, Instant now) {
    return switch (event) {
      case ProbationEvent.Recovered(var probation, var rejected) ->
          withRejection(rejected)
              .withStage(
                  probation.<ProbationStage>map(one -> verified(one, now)).orElseGet(Stable::new));
      case ProbationEvent.Loading _ ->
          new ProbationState(stage, rejection, lastingFault, Optional.of(now.plus(STABLE_AFTER)));
      case ProbationEvent.Began(var probation, var isEngineReady) ->
          withStage(isEngineReady ? new Verifying(probation) : verified(probation, now));
      case ProbationEvent.Verified(var plugin) ->
          isVerifying(plugin) ? advance(one -> verified(one.probation(), now)) : this;
      case ProbationEvent.FallbackStarting _ ->
          stage instanceof OnProbation current ? withStage(new Suspended(current)) : this;
      case ProbationEvent.FallbackFailed _ ->
          stage instanceof Suspended(var interrupted) ? withStage(interrupted) : this;
      case ProbationEvent.Rejected(var plugin, var reason) ->
          withRejection(Optional.of(new Failure(plugin, reason, now.plus(DURATION))));
      case ProbationEvent.Dropped(var digest) ->
          withRejection(rejection.filter(one -> !one.plugin().digest().equals(digest)));
      case ProbationEvent.KeepsFailing(var plugin, var reason) ->
          new ProbationState(
              stage,
              rejection,
              Optional.of(new Failure(plugin, reason, now.plus(FAULT_EXPIRY))),
              stableAt);
      case ProbationEvent.Ended _ -> withStage(new Stable());
      // An engine that was stopped meanwhile can't verify anything.
      case ProbationEvent.TimePassed(var hasEngineProcess) ->
          withoutExpired(now)
              .advance(one ->
                  one instanceof Verifying && hasEngineProcess
                      ? one
                      : verified(one.probation(), now));
    };
  }

  private static OnProbation verified(Probation probation, Instant now) {
    return now.isBefore(probation.until())
        ? new FirstHour(probation)
        : new AwaitingStart(probation);
  }

  /** Changes the new version's stage. A suspension continues. */
  private ProbationState advance(UnaryOperator<OnProbation> next) {
    return switch (stage) {
      case Stable _ -> this;
      case OnProbation current -> withStage(next.apply(current));
      case Suspended(var interrupted) -> withStage(new Suspended(next.apply(interrupted)));
    };
  }

  private ProbationState withoutExpired(Instant now) {
    return new ProbationState(
        stage,
        rejection.filter(one -> !now.isAfter(one.until())),
        lastingFault.filter(one -> now.isBefore(one.until())),
        stableAt.filter(time -> !now.isAfter(time)));
  }

  private ProbationState withStage(ProbationStage next) {
    return new ProbationState(next, rejection, lastingFault, stableAt);
  }

  private ProbationState withRejection(Optional<Failure> next) {
    return new ProbationState(stage, next, lastingFault, stableAt);
  }

  Optional<Probation> probation() {
    return stage.ofCandidate().map(OnProbation::probation);
  }

  /** The stage changes only with the next event, so this compares the time itself. */
  Optional<Probation> probationInFirstHour(Instant now) {
    return probation().filter(one -> now.isBefore(one.until()));
  }

  /** Returns the version that would replace this one, or empty if a fault wouldn't reject it. */
  Optional<PluginKey> fallbackOf(PluginKey plugin, Phase engine, Instant now) {
    return (engine == Phase.RUNNING ? probationInFirstHour(now) : probation())
        .filter(one -> one.candidate().equals(plugin))
        .map(Probation::fallback);
  }

  /**
   * Returns the probation of a version that replaces the active one. An unverified version is no
   * fallback.
   */
  Probation planProbation(PluginKey candidate, PluginKey active, Phase engine, Instant now) {
    PluginKey fallback =
        fallbackOf(active, engine, now).filter(_ -> isVerifying(active)).orElse(active);
    return new Probation(candidate, fallback, now.plus(DURATION));
  }

  /** Whether a start of the engine is all that the probation lacks. */
  boolean endsWithEngineStart(Instant now) {
    return probation().isPresent() && probationInFirstHour(now).isEmpty();
  }

  boolean isVerifying(PluginKey plugin) {
    return stage
        .ofCandidate()
        .filter(one -> one instanceof Verifying && one.probation().candidate().equals(plugin))
        .isPresent();
  }

  boolean isSuspended() {
    return stage instanceof Suspended;
  }

  /** Whether there is no probation and no failure that could expire. */
  boolean isIdle() {
    return stage instanceof Stable && rejection.isEmpty() && lastingFault.isEmpty();
  }

  /**
   * Returns the report for the runtime.
   *
   * @param isActive whether the active version has a digest
   */
  ProbationReport report(Predicate<String> isActive, Instant now) {
    var report =
        ProbationReport.newBuilder()
            .setVerifying(stage.ofCandidate().filter(Verifying.class::isInstance).isPresent());
    probationInFirstHour(now).ifPresent(one -> report.setFallbackDigest(one.fallback().digest()));
    rejection
        .or(() -> lastingFault.filter(one -> isActive.test(one.plugin().digest())))
        .ifPresent(one ->
            report
                .setFailure(one.reason())
                .setFailed(
                    PluginRef.newBuilder()
                        .setId(one.plugin().id())
                        .setVersion(one.plugin().version())
                        .setDigest(one.plugin().digest())));
    return report.build();
  }
}
