package io.upm.agent.supervise;

import io.upm.host.archive.PluginKey;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets the previous plugin version start an engine that the version on probation fails to start.
 * The new version is rejected if that works. Otherwise the cause is elsewhere, and it becomes
 * active again. Not thread-safe.
 */
final class StartCrossCheck {
  private static final int ATTEMPTS = 2;

  /** A plugin may hold a start back for a while, such as during a failover. */
  private static final Duration BLOCKED_TIMEOUT = Duration.ofSeconds(45);

  private final PluginProbation probation;

  private int failures;
  private Optional<Long> blockedSinceNanos = Optional.empty();
  private boolean compared;
  private Optional<Suspect> suspect = Optional.empty();

  private record Suspect(PluginKey plugin, String failure) {}

  StartCrossCheck(PluginProbation probation) {
    this.probation = probation;
  }

  void onStartBlocker(PluginKey active, StartBlocker blocker) {
    if (!blocker.isBlocking()) {
      // A long wait must not use up the comparison for the start that follows it.
      compared &= blockedSinceNanos.isEmpty() || suspect.isPresent();
      blockedSinceNanos = Optional.empty();
      return;
    }
    long since = blockedSinceNanos.orElseGet(System::nanoTime);
    blockedSinceNanos = Optional.of(since);
    String failure = "it waits until " + blocker.awaited().orElseThrow().reason();
    boolean bothWait = suspect.filter(one -> one.failure().equals(failure)).isPresent();
    if (bothWait || System.nanoTime() - since > BLOCKED_TIMEOUT.toNanos()) {
      tryOtherVersion(active, failure);
    }
  }

  void onFailedStart(PluginKey active, String failure) {
    if (++failures >= ATTEMPTS) {
      tryOtherVersion(active, failure);
    }
  }

  /**
   * Returns whether another version is active now. The versions are compared once for each outage.
   */
  boolean tryOtherVersion(PluginKey active, String failure) {
    if (suspect.isPresent()) {
      probation.resume(suspect.get().plugin());
      suspect = Optional.empty();
      return true;
    }
    if (compared || probation.fallbackOf(active).isEmpty()) {
      return false;
    }
    compared = true;
    blockedSinceNanos = Optional.empty();
    suspect = Optional.of(new Suspect(active, failure));
    probation.suspend(active);
    return true;
  }

  void onEngineAnswered() {
    suspect.ifPresent(one ->
        probation.reject(
            one.plugin(), "only the previous version could start the engine: " + one.failure()));
    suspect = Optional.empty();
    probation.onEngineStarted();
    failures = 0;
    compared = false;
  }
}
