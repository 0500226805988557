package io.upm.runtime.plugin;

import io.upm.api.Conditions;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Rollout;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.engine.FallbackVersions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the active version is rolled back to the previous one. Has no side effects.
 *
 * <ol>
 *   <li>Only a version that is new to this Plugin is rolled back. A user who returned to an earlier
 *       version did so deliberately.
 *   <li>A rollback happens only within an hour of the activation, or until all units have the
 *       version. Later failures probably have another cause.
 *   <li>The version is not retried until the spec changes.
 * </ol>
 */
final class DecideRollback {
  static final Duration PROBATION = Duration.ofHours(1);

  private DecideRollback() {}

  /**
   * A rollback.
   *
   * @param to the previous version; empty for the bundled one
   * @param reason why, as a sentence
   */
  record Rollback(Optional<VersionStatus> to, String reason) {}

  static Optional<Rollback> decide(PluginView view) {
    PluginPackageStatus status = view.plugin().getStatus();
    boolean mayRollBack =
        isOnProbation(view.plugin(), view.now())
            && view.fulfilled()
            && view.plugin().getSpec().rollsBack()
            && !view.plugin().getSpec().suspended();
    if (!mayRollBack) {
      return Optional.empty();
    }
    Optional<VersionStatus> previous = previousVersion(view.plugin());
    return view.callsOf(String.valueOf(status.digest()))
        .failureOnProbation()
        .filter(_ -> previous.isPresent() || view.builtIn().isPresent())
        .map(failure -> new Rollback(previous, failure));
  }

  /** Returns the version that was active before the active one; empty for the bundled one. */
  static Optional<VersionStatus> previousVersion(Plugin plugin) {
    return DesiredBuilds.entries(plugin).stream()
        .filter(one -> !DesiredBuilds.isActive(plugin, one))
        .findFirst();
  }

  /**
   * Returns the build that would be rolled back automatically if it failed now, and the one that
   * would replace it.
   */
  static Optional<FallbackVersions.Probation> probation(
      Plugin plugin, Optional<PluginKey> bundled, Instant now) {
    Rollout rollout = rollout(plugin);
    if (rollout == null || plugin.getSpec().suspended()) {
      return Optional.empty();
    }
    Optional<PluginKey> fallback =
        DecideCanary.isInProgress(plugin)
            ? DesiredBuilds.entries(plugin).stream()
                .filter(one -> DesiredBuilds.isActive(plugin, one))
                .findFirst()
                .map(one -> DesiredBuilds.key(plugin, one))
            : previousVersion(plugin)
                .map(one -> DesiredBuilds.key(plugin, one))
                .or(() -> bundled)
                .filter(_ -> plugin.getSpec().rollsBack() && isOnProbation(plugin, now));
    return fallback.map(key ->
        new FallbackVersions.Probation(
            new PluginKey(key.id(), rollout.version(), DesiredBuilds.bare(rollout.digest())), key));
  }

  static boolean isOnProbation(Plugin plugin, Instant now) {
    Rollout rollout = rollout(plugin);
    return rollout != null
        && rollout.phase() == RolloutPhase.PROMOTED
        && rollout.digest().equals(plugin.getStatus().digest())
        && (now.isBefore(Instant.parse(rollout.since()).plus(PROBATION))
            || Conditions.find(plugin.getStatus().conditions(), PluginReport.READY)
                .filter(ready -> DecidePlugin.ROLLING_OUT.equals(ready.getReason()))
                .isPresent());
  }

  /** Returns whether the spec's version was rolled back and the spec has not changed since. */
  static boolean rolledBack(Plugin plugin) {
    Rollout rollout = rollout(plugin);
    return rollout != null
        && rollout.phase() == RolloutPhase.ROLLED_BACK
        && Long.valueOf(rollout.generation()).equals(plugin.getMetadata().getGeneration());
  }

  /** Returns the decision that performs a rollback. */
  static PluginDecision rolledBack(PluginView view, Rollback rollback) {
    return rolledBack(view.plugin(), rollback.reason()).withRollback(rollback);
  }

  /** Returns the decision that reports a completed rollback. */
  static PluginDecision rolledBack(Plugin plugin, String reason) {
    return PluginDecision.of(
            Conditions.FALSE,
            "RolledBack",
            "version %s was rolled back: %s".formatted(plugin.getSpec().version(), reason))
        .awaiting(
            "the spec changes",
            "set a fixed version in spec.version; to retry this one, change anything in spec");
  }

  /** Returns why the last rollout was rolled back. */
  static String reason(Plugin plugin) {
    Rollout rollout = rollout(plugin);
    return rollout == null || rollout.reason() == null ? "it failed" : rollout.reason();
  }

  static @Nullable Rollout rollout(Plugin plugin) {
    return plugin.getStatus() == null ? null : plugin.getStatus().rollout();
  }
}
