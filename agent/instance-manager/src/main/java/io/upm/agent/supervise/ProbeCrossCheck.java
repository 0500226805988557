package io.upm.agent.supervise;

import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.host.archive.PluginKey;
import io.upm.spi.instance.Health;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the wrong probe results of a new plugin version from being published. If a version on
 * probation finds the engine unready, the previous version probes too. The result is withheld if
 * that one disagrees, and the new version is rejected if that happens repeatedly. Not thread-safe.
 */
final class ProbeCrossCheck {
  /** A plugin's first probes load its classes, and may time out on a busy node. */
  private static final int WARM_UP_PROBES = 2;

  private static final int PROBES_TO_VERIFY = 4;
  private static final int MAX_DISAGREEMENTS = 5;
  private static final Duration DISAGREEMENT_EXPIRY = Duration.ofSeconds(30);

  /** How often the previous version probes an engine that is already reported as unready. */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(20);

  private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(45);

  private final PluginProbation probation;
  private final Predicate<EngineRun> exists;

  private Optional<PluginKey> plugin = Optional.empty();
  private long probes;
  private long goodProbes;
  private int disagreements;
  private long disagreedNanos;
  private long lastReadyNanos;
  private long confirmedNanos;

  ProbeCrossCheck(PluginProbation probation, Predicate<EngineRun> exists) {
    this.probation = probation;
    this.exists = exists;
  }

  /** Returns whether a probe's result may replace the one in the status. */
  boolean accepts(ProbeTarget current, Health health, Status status) throws InterruptedException {
    PluginKey key = current.target().plugin().key();
    countProbe(key);
    // Later changes of the role are failovers, which must not wait.
    boolean changesRole =
        goodProbes == 0
            && probation.isVerifying(key)
            && status.ready()
            && !status.probe().orElseThrow().health().role().equals(health.role());
    if (serves(health) && !changesRole) {
      lastReadyNanos = confirmedNanos = System.nanoTime();
      if (++goodProbes >= PROBES_TO_VERIFY && probation.isVerifying(key)) {
        probation.markVerified(key);
      }
      return true;
    }
    goodProbes = 0;
    if (status.process().phase() == Phase.STOPPING || !exists.test(current.run())) {
      return true;
    }
    if (status.ready() && probes <= WARM_UP_PROBES) {
      return false;
    }
    boolean isDue = status.ready() || hasElapsed(RECHECK_INTERVAL, confirmedNanos);
    return !isDue
        || probation.fallbackOf(key).isEmpty()
        || isConfirmedByFallback(current.target(), health);
  }

  private void countProbe(PluginKey key) {
    if (!plugin.equals(Optional.of(key))) {
      // The agent's first plugin takes over no readiness from another one.
      probes = plugin.isEmpty() ? WARM_UP_PROBES : 0;
      plugin = Optional.of(key);
      goodProbes = 0;
      disagreements = 0;
      lastReadyNanos = confirmedNanos = System.nanoTime();
    }
    probes++;
  }

  private boolean isConfirmedByFallback(EngineTarget target, Health health)
      throws InterruptedException {
    PluginKey key = target.plugin().key();
    Optional<Health> other = probation.probeWithFallback(target).filter(ProbeCrossCheck::serves);
    if (other.isEmpty() && probation.isVerifying(key)) {
      // The previous version has just been loaded again, so it may need a warm-up too.
      other = probation.probeWithFallback(target).filter(ProbeCrossCheck::serves);
    }
    if (other.isPresent() && !(serves(health) && health.role().equals(other.get().role()))) {
      disagreements = hasElapsed(DISAGREEMENT_EXPIRY, disagreedNanos) ? 1 : disagreements + 1;
      disagreedNanos = System.nanoTime();
      if (disagreements >= MAX_DISAGREEMENTS) {
        probation.reject(key, describeDisagreement(health, other.get()));
      }
      return false;
    }
    disagreements = 0;
    confirmedNanos = System.nanoTime();
    if (probation.isVerifying(key) && hasElapsed(READINESS_TIMEOUT, lastReadyNanos)) {
      probation.reject(
          key, "the engine has not been ready since the activation: " + health.reason());
    }
    // The version may have been rejected for another fault meanwhile.
    return probation.fallbackOf(key).isPresent();
  }

  private static String describeDisagreement(Health health, Health previous) {
    return serves(health)
        ? "probe reports the role \"%s\", but the previous version reports \"%s\""
            .formatted(health.role(), previous.role())
        : "probe reports \"%s\", but the previous version finds the engine ready"
            .formatted(health.reason());
  }

  /** A read-only volume makes the runtime replace the Pod. */
  private static boolean serves(Health health) {
    return health.alive() && health.ready() && !health.facts().containsKey(Health.READ_ONLY_VOLUME);
  }

  private static boolean hasElapsed(Duration duration, long sinceNanos) {
    return System.nanoTime() - sinceNanos > duration.toNanos();
  }
}
