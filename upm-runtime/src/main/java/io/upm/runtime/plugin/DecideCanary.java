package io.upm.runtime.plugin;

import io.upm.api.Conditions;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageStatus.Rollout;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.api.RolloutSpec;
import io.upm.records.time.TypedDuration;
import io.upm.runtime.engine.CanaryRule;
import io.upm.runtime.engine.CircuitBreaker;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.plugin.DecideRollback.Rollback;
import io.upm.runtime.rollout.RolloutProgress;
import io.upm.runtime.rollout.UnitFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the progress of a canary rollout, in which a build is active for some UnitSets before
 * all. Has no side effects.
 *
 * <ol>
 *   <li>Only a version that is new to this Plugin gets a canary, and only while another version is
 *       active.
 *   <li>It is rolled back if it fails in the runtime, if its failed calls exceed the budget, or if
 *       {@link RolloutProgress#canaryVerdict} finds it faulty for all its namespaces.
 *   <li>After the pause, it is promoted to all UnitSets, once all its units are ready with it. A
 *       canary without UnitSets proves nothing, so the pause starts with the first one.
 *   <li>If it works in all its namespaces but one, that one only delays the promotion.
 * </ol>
 */
final class DecideCanary {
  static final String CANARY = "Canary";
  private static final int ALL = 100;

  /** The time in which a slow namespace can finish, or a user can react to its failure. */
  private static final Duration MAX_DELAY_BY_ONE_NAMESPACE = Duration.ofMinutes(10);

  private DecideCanary() {}

  /**
   * Returns the decision for a verified build, or empty if it may be activated for all UnitSets.
   */
  static Optional<PluginDecision> decide(PluginView view, VerifiedBuild verified) {
    if (!needsCanary(view, verified)) {
      return Optional.empty();
    }
    Rollout rollout = DecideRollback.rollout(view.plugin());
    String digest = DesiredBuilds.prefixed(verified.archive().key().digest());
    if (rollout == null || !isInProgress(view.plugin()) || !rollout.digest().equals(digest)) {
      return Optional.of(
          waiting(view, "the canary of version %s is starting".formatted(version(view)))
              .withCanary(verified));
    }
    Optional<String> failure = failure(view, DesiredBuilds.bare(digest));
    if (failure.isPresent()) {
      return Optional.of(DecideRollback.rolledBack(view, rollbackToActive(view, failure.get())));
    }
    return waitOrPromote(view, canaryStart(view, rollout), view.callsOf(digest).agents());
  }

  /** Returns whether a canary of the spec's version is in progress. */
  static boolean isInProgress(Plugin plugin) {
    Rollout rollout = DecideRollback.rollout(plugin);
    PluginPackageSpec spec = plugin.getSpec();
    return rollout != null
        && rollout.phase() == RolloutPhase.CANARY
        && rollout.version().equals(spec.version())
        && (spec.digest() == null || spec.digest().equals(rollout.digest()));
  }

  /** Returns when the canary's pause started. */
  static Instant canaryStart(PluginView view, Rollout rollout) {
    boolean first = Integer.valueOf(0).equals(rollout.unitSets()) && countCanarySets(view) > 0;
    return first ? view.now() : Instant.parse(rollout.since());
  }

  /** Returns the rest of the pause; zero if it is over or there is no canary. */
  static Duration remainingPause(PluginView view) {
    Rollout rollout = DecideRollback.rollout(view.plugin());
    if (rollout == null || !isInProgress(view.plugin())) {
      return Duration.ZERO;
    }
    Duration remaining =
        Duration.between(view.now(), canaryStart(view, rollout).plus(pause(spec(view))));
    return remaining.isNegative() ? Duration.ZERO : remaining;
  }

  /** Returns the rule that selects the canary's UnitSets, or empty if the spec has no canary. */
  static Optional<CanaryRule> rule(PluginPackageSpec spec) {
    return Optional.ofNullable(spec.rollout())
        .filter(RolloutSpec::hasCanary)
        .map(one -> new CanaryRule(one.percent() == null ? 0 : one.percent(), one.selector()));
  }

  /** Returns whether a UnitSet uses the canary build. */
  static boolean isCanaryFor(Plugin plugin, UnitSetUse use) {
    return use.followsActiveVersion()
        && isInProgress(plugin)
        && rule(plugin.getSpec())
            .filter(rule -> rule.selects(new SetRef(use.namespace(), use.name()), use.labels()))
            .isPresent();
  }

  /** Counts the UnitSets that use the canary build. */
  static int countCanarySets(PluginView view) {
    String engine =
        DesiredBuilds.entries(view.plugin()).stream()
            .filter(one -> DesiredBuilds.isActive(view.plugin(), one))
            .map(one -> String.valueOf(one.engine()))
            .findFirst()
            .orElse("");
    return (int)
        view.uses().stream()
            .filter(use -> use.engine().equals(engine) && isCanaryFor(view.plugin(), use))
            .count();
  }

  private static boolean needsCanary(PluginView view, VerifiedBuild verified) {
    PluginPackageSpec spec = view.plugin().getSpec();
    Optional<VersionStatus> activeVersion = activeVersion(view);
    return rule(spec).isPresent()
        && activeVersion.isPresent()
        && !activeVersion.get().version().equals(verified.archive().key().version())
        && !RolloutReport.isKnownGood(view.plugin(), verified);
  }

  private static Optional<VersionStatus> activeVersion(PluginView view) {
    return DesiredBuilds.entries(view.plugin()).stream()
        .filter(one -> DesiredBuilds.isActive(view.plugin(), one))
        .findFirst();
  }

  private static Optional<String> failure(PluginView view, String digest) {
    CircuitBreaker.CallCounts tally = view.callsOf(digest).callCounts();
    int budget = spec(view).errorBudgetOrDefault();
    return view.callsOf(digest)
        .failure()
        .or(() -> view.callsOf(digest).agents().canaryVerdict().failureForAll())
        .or(() ->
            Optional.of(
                    "%d of its %d calls failed, and the budget is %d percent"
                        .formatted(tally.faults(), tally.calls(), budget))
                .filter(sentence -> tally.faults() * ALL > budget * tally.calls()));
  }

  private static Rollback rollbackToActive(PluginView view, String reason) {
    return new Rollback(activeVersion(view), reason);
  }

  private static Optional<PluginDecision> waitOrPromote(
      PluginView view, Instant since, RolloutProgress agents) {
    Instant end = since.plus(pause(spec(view)));
    int sets = countCanarySets(view);
    boolean pauseOver = !view.now().isBefore(end);
    if (pauseOver && sets > 0) {
      return waitForUnits(view, end, agents);
    }
    return Optional.of(
        pauseOver
            ? waiting(view, "no UnitSet uses the canary version %s".formatted(version(view)))
                .awaiting(
                    "a UnitSet uses the canary version",
                    "change spec.rollout so that it selects some UnitSets, or remove it")
            : waiting(view, "version %s is a canary on %d UnitSets".formatted(version(view), sets))
                .awaiting("the canary pause ends at " + Conditions.time(end), ""));
  }

  /**
   * Returns a decision to wait for the units that aren't ready with the canary, if there are any.
   */
  private static Optional<PluginDecision> waitForUnits(
      PluginView view, Instant pauseEnd, RolloutProgress agents) {
    List<UnitFinding> obstacles =
        Stream.of(agents.failures(), agents.pending(), agents.unready())
            .flatMap(List::stream)
            .toList();
    if (obstacles.isEmpty()) {
      return Optional.empty();
    }
    String namespace = obstacles.getFirst().namespace();
    PluginDecision waiting =
        waiting(
            view,
            "the canary version %s is not promoted yet: %s"
                .formatted(version(view), obstacles.getFirst().description()));
    boolean worksInAllOthers =
        obstacles.stream().allMatch(unit -> unit.namespace().equals(namespace))
            && agents.done().stream().anyMatch(unit -> !unit.namespace().equals(namespace));
    if (!worksInAllOthers) {
      return Optional.of(
          waiting.awaiting(
              "all units of the canary are ready with it",
              "fix that unit, or change spec.rollout so that it doesn't select its UnitSet"));
    }
    Instant deadline = pauseEnd.plus(MAX_DELAY_BY_ONE_NAMESPACE);
    return view.now().isBefore(deadline)
        ? Optional.of(
            waiting.awaiting(
                "the canary's units in namespace %s are ready with it, or it is %s"
                    .formatted(namespace, Conditions.time(deadline)),
                "to prevent the promotion, set the active version in spec.version"))
        : Optional.empty();
  }

  private static PluginDecision waiting(PluginView view, String message) {
    return PluginDecision.of(Conditions.UNKNOWN, CANARY, message);
  }

  private static RolloutSpec spec(PluginView view) {
    RolloutSpec spec = view.plugin().getSpec().rollout();
    return spec == null ? RolloutSpec.NONE : spec;
  }

  private static String version(PluginView view) {
    return view.plugin().getSpec().version();
  }

  /** The CRD allows more weeks than the parser. */
  private static Duration pause(RolloutSpec spec) {
    return TypedDuration.parse(spec.pauseOrDefault()).orElse(TypedDuration.MAXIMUM);
  }
}
