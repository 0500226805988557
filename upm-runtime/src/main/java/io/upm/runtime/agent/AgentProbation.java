package io.upm.runtime.agent;

import io.upm.host.archive.PluginKey;
import java.util.Optional;

/**
 * How the plugin works in an agent.
 *
 * @param verifying whether a new version has not worked against the running engine yet
 * @param fallbackDigest the version that the agent returns to if the active one fails; empty for
 *     none
 * @param failedDigest a version that has failed there; empty for none
 * @param failure how it failed
 */
public record AgentProbation(
    boolean verifying, String fallbackDigest, String failedDigest, String failure) {
  public static final AgentProbation NONE = new AgentProbation(/* verifying= */ false, "", "", "");

  public Optional<String> failureOf(PluginKey plugin) {
    return Optional.of(failure).filter(_ -> failedDigest.equals(plugin.digest()));
  }
}
