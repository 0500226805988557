package io.upm.runtime.topology;

import io.upm.host.plugin.StuckCallException;
import io.upm.runtime.topology.TopologyOutcome.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a plugin version on probation from harming a topology with wrong results. Not thread-safe.
 *
 * <p>If it would withdraw a route, lose a node or change the primary, the previous version observes
 * too. Nothing is done unless that one also finds something wrong. Other steps are allowed, because
 * a new version may have to migrate settings. But the topology must then become ready soon.
 */
final class TopologyCrossCheck {
  static final int MAX_DISAGREEMENTS = 3;
  static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

  private Optional<TopologyOutcome> accepted = Optional.empty();
  private int disagreements;

  /** Since when only the new version has had work to do. */
  private Optional<Instant> unsettledSince = Optional.empty();

  /**
   * Observes with the previous version. The result is empty if that fails, or if there is no need
   * to compare.
   */
  interface Fallback {
    Optional<TopologyOutcome> observe(TopologyOutcome accepted) throws InterruptedException;
  }

  /** What to do with the new version's result. */
  enum Verdict {
    ACCEPT,
    /** It is used, but the version has not passed yet. */
    ACCEPT_IN_DOUBT,
    /** It is not used, and the observation is repeated. */
    DISCARD,
    /** It is not used, and the version must be rolled back. */
    REJECT_VERSION
  }

  Verdict judge(TopologyOutcome outcome, Fallback fallback, Instant now)
      throws InterruptedException {
    if (accepted.isEmpty()) {
      // A new leader has no earlier result, so it starts from the previous version's.
      accepted =
          fallback.observe(
              new TopologyOutcome(Map.of(), Set.of(), outcome.services(), Plan.NOTHING, "unknown"));
    }
    TopologyOutcome last = accepted.orElse(outcome);
    if (outcome.isWorseThan(last)) {
      Optional<TopologyOutcome> other = fallback.observe(last);
      if (other.filter(one -> !one.isWorseThan(last)).isPresent()) {
        return countDisagreement();
      }
      // The harm is real, and follows a step that only the new version wanted.
      boolean causedByStep =
          other.isPresent() && unsettledSince.isPresent() && last.plan() == Plan.STEP;
      accept(outcome, Optional.empty());
      return causedByStep ? Verdict.REJECT_VERSION : Verdict.ACCEPT;
    }
    if (outcome.plan() == Plan.NOTHING) {
      return accept(outcome, Optional.empty());
    }
    boolean isOverdue =
        unsettledSince.filter(since -> !now.isBefore(since.plus(SETTLE_TIMEOUT))).isPresent();
    if (last.plan() != Plan.NOTHING && !isOverdue) {
      return accept(outcome, unsettledSince);
    }
    if (fallback.observe(last).filter(one -> one.plan() == Plan.NOTHING).isEmpty()) {
      return accept(outcome, Optional.empty());
    }
    return isOverdue ? Verdict.REJECT_VERSION : accept(outcome, Optional.of(now));
  }

  /** Judges an observation that has thrown or timed out. */
  Verdict judgeFailure(RuntimeException failure, Fallback fallback) throws InterruptedException {
    if (accepted.isEmpty() || fallback.observe(accepted.get()).isEmpty()) {
      return Verdict.ACCEPT;
    }
    return failure instanceof StuckCallException stuck && stuck.operation().equals("observe")
        ? Verdict.REJECT_VERSION
        : countDisagreement();
  }

  /** Forgets what counted against another version. */
  void onOtherVersion() {
    disagreements = 0;
    unsettledSince = Optional.empty();
  }

  private Verdict countDisagreement() {
    return ++disagreements < MAX_DISAGREEMENTS ? Verdict.DISCARD : Verdict.REJECT_VERSION;
  }

  private Verdict accept(TopologyOutcome outcome, Optional<Instant> since) {
    accepted = Optional.of(outcome);
    disagreements = 0;
    unsettledSince = since;
    return since.isPresent() ? Verdict.ACCEPT_IN_DOUBT : Verdict.ACCEPT;
  }
}
