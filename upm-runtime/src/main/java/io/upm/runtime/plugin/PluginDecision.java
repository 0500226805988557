package io.upm.runtime.plugin;

import io.upm.runtime.plugin.DecideRollback.Rollback;
import java.util.Optional;

/**
 * The decision for a Plugin.
 *
 * @param activate the build to activate; empty for no change
 * @param canary the build to start as a canary; empty for no change
 * @param rollback the rollback of a failing build, if any
 * @param ready whether the desired version is active: True, False or Unknown
 * @param reason the condition's reason
 * @param message the condition's message
 * @param unblock what the user can do; empty if nothing is needed
 * @param awaited the awaited state; empty if there is none
 */
record PluginDecision(
    Optional<VerifiedBuild> activate,
    Optional<VerifiedBuild> canary,
    Optional<Rollback> rollback,
    String ready,
    String reason,
    String message,
    Optional<String> awaited,
    Optional<String> unblock) {

  static PluginDecision of(String ready, String reason, String message) {
    return new PluginDecision(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        ready,
        reason,
        message,
        Optional.empty(),
        Optional.empty());
  }

  PluginDecision withActivation(VerifiedBuild verified) {
    return new PluginDecision(
        Optional.of(verified), canary, rollback, ready, reason, message, awaited, unblock);
  }

  PluginDecision withCanary(VerifiedBuild verified) {
    return new PluginDecision(
        activate, Optional.of(verified), rollback, ready, reason, message, awaited, unblock);
  }

  PluginDecision withRollback(Rollback to) {
    return new PluginDecision(
        activate, canary, Optional.of(to), ready, reason, message, awaited, unblock);
  }

  PluginDecision awaiting(String predicate, String help) {
    return new PluginDecision(
        activate,
        canary,
        rollback,
        ready,
        reason,
        message,
        Optional.of(predicate),
        help.isEmpty() ? Optional.empty() : Optional.of(help));
  }
}
