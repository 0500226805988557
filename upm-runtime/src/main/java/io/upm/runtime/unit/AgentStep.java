package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.EphemeralContainer;

/**
 * What to do about a Pod whose agent differs from the one that new Pods get.
 *
 * @see AgentUpgrade
 */
public sealed interface AgentStep {
  /** Returns the message for the user. */
  String message();

  /** Do nothing. The agent is upgraded when its Pod is replaced. */
  record KeepUntilPodReplaced(String message) implements AgentStep {}

  /** Install the new agent with this ephemeral container, once the Unit gets an upgrade slot. */
  record Install(EphemeralContainer container, String message) implements AgentStep {}

  /** The upgrade is in progress, and holds its slot. */
  record Await(String message) implements AgentStep {}

  /**
   * The new agent failed and the old one still runs. The Unit keeps its slot, which halts the set.
   */
  record Refused(String message) implements AgentStep {}
}
