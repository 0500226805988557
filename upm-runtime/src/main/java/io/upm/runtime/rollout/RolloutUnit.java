package io.upm.runtime.rollout;

import io.upm.host.archive.PluginKey;
import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.UnitKey;

/**
 * What a plugin's rollout knows about one Unit.
 *
 * @param set its UnitSet, or the Unit itself if it has none
 * @param desired the version that its agent should have
 * @param runningDigest the version that its agent has; empty for none
 * @param problem why its agent could not be updated; empty if nothing failed
 */
public record RolloutUnit(
    UnitKey key,
    UnitKey set,
    PluginKey desired,
    String runningDigest,
    State state,
    boolean primary,
    AgentProbation probation,
    String problem) {

  /** Whether the unit can take part. */
  public enum State {
    READY,
    UNREADY,
    /** Its engine is stopped on request. */
    STOPPED,
    /** Its agent has not reported yet, or is about to be upgraded. Its set waits for it. */
    AWAITED,
    /** It has no Pod, or its agent doesn't answer. Its set continues without it. */
    UNAVAILABLE,
    /** Its agent can't run the version, and isn't being upgraded. Its set continues without it. */
    INCOMPATIBLE,
    /** It is in maintenance or hibernated. */
    EXCLUDED
  }

  boolean isConnected() {
    return state == State.READY || state == State.UNREADY || state == State.STOPPED;
  }

  boolean runs(PluginKey plugin) {
    return runningDigest.equals(plugin.digest());
  }

  /** Whether it has another version than the desired one. An agent without any needs no turn. */
  boolean isOutdated() {
    return isConnected() && !runningDigest.isEmpty() && !runs(desired);
  }

  /**
   * Going back to the version that has just worked, or leaving one that keeps the unit down, can't
   * wait.
   */
  boolean isRollingBack() {
    return probation.fallbackDigest().equals(desired.digest())
        || (state == State.UNREADY
            && !runningDigest.isEmpty()
            && probation.failedDigest().equals(runningDigest));
  }
}
