package io.upm.runtime.plugin;

import io.upm.api.Conditions;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus.Rollout;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.runtime.kube.Events.Note;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the part of a Plugin's status that describes the last rollout. Has no side effects. */
final class RolloutReport {
  private RolloutReport() {}

  /** Returns the rollout status after a decision. */
  static @Nullable Rollout after(PluginView view, PluginDecision decision) {
    Rollout last = DecideRollback.rollout(view.plugin());
    if (decision.activate().isPresent()) {
      VerifiedBuild verified = decision.activate().get();
      return isKnownGood(view.plugin(), verified)
          ? null
          : newRollout(view, verified, RolloutPhase.PROMOTED);
    }
    if (decision.canary().isPresent()) {
      return newRollout(view, decision.canary().get(), RolloutPhase.CANARY);
    }
    if (last != null && decision.rollback().isPresent()) {
      return new Rollout(
          last.version(),
          last.digest(),
          generation(view.plugin()),
          RolloutPhase.ROLLED_BACK,
          Conditions.time(view.now()),
          null,
          decision.rollback().get().reason());
    }
    return last != null && last.phase() == RolloutPhase.CANARY ? canary(view, last) : last;
  }

  /**
   * Returns whether a build was active before, excluding one that was rolled back or was only a
   * canary.
   */
  static boolean isKnownGood(Plugin plugin, VerifiedBuild verified) {
    String digest = DesiredBuilds.prefixed(verified.archive().key().digest());
    Rollout last = DecideRollback.rollout(plugin);
    boolean unproven =
        last != null && last.phase() != RolloutPhase.PROMOTED && last.digest().equals(digest);
    return !unproven
        && DesiredBuilds.entries(plugin).stream().anyMatch(one -> one.digest().equals(digest));
  }

  private static Rollout newRollout(PluginView view, VerifiedBuild verified, RolloutPhase phase) {
    return new Rollout(
        verified.archive().key().version(),
        DesiredBuilds.prefixed(verified.archive().key().digest()),
        generation(view.plugin()),
        phase,
        Conditions.time(view.now()),
        null,
        null);
  }

  /** A canary ends when the spec selects another build. */
  private static @Nullable Rollout canary(PluginView view, Rollout last) {
    return DecideCanary.isInProgress(view.plugin())
        ? new Rollout(
            last.version(),
            last.digest(),
            generation(view.plugin()),
            last.phase(),
            Conditions.time(DecideCanary.canaryStart(view, last)),
            DecideCanary.countCanarySets(view),
            null)
        : null;
  }

  /** Returns the Event for a canary that starts or is promoted. */
  static Optional<Note> note(@Nullable Rollout before, @Nullable Rollout after) {
    if (after == null || (before != null && before.phase() == after.phase())) {
      return Optional.empty();
    }
    return switch (after.phase()) {
      case CANARY ->
          Optional.of(
              new Note(
                  false,
                  "Canary",
                  "version %s started as a canary on some UnitSets".formatted(after.version())));
      case PROMOTED ->
          before == null || before.phase() != RolloutPhase.CANARY
              ? Optional.empty()
              : Optional.of(
                  new Note(
                      false,
                      "Promoted",
                      "version %s passed its canary and is promoted".formatted(after.version())));
      case ROLLED_BACK -> Optional.empty();
    };
  }

  private static long generation(Plugin plugin) {
    Long generation = plugin.getMetadata().getGeneration();
    return generation == null ? 0 : generation;
  }
}
