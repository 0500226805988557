package io.upm.plugin.kafka.cluster;

import io.upm.spi.topology.Decision;
import java.util.Optional;
import java.util.regex.Pattern;

/** Changes a spec as the recovery command that status prints would. */
public record ProposedRecovery(String name) {
  private static final Pattern PATCH =
      Pattern.compile("-p '\\{\"spec\":\\{\"acceptDataLoss\":\"([a-z0-9-]+)\"}}'$");

  /** Returns the proposed recovery, or empty if the decision asks for no approval. */
  public static Optional<ProposedRecovery> of(Decision decision) {
    return decision instanceof Decision.WaitFor wait
        ? PATCH
            .matcher(wait.unblock())
            .results()
            .findFirst()
            .map(one -> new ProposedRecovery(one.group(1)))
        : Optional.empty();
  }

  public KafkaClusterSpec acceptIn(KafkaClusterSpec spec) {
    return new KafkaClusterSpec(
        spec.secret(),
        spec.aesSecret(),
        spec.roles(),
        spec.members(),
        spec.leaving(),
        spec.rebalance(),
        spec.unguardedTopics(),
        spec.upgradeHoldSeconds(),
        Optional.of(name),
        spec.service());
  }
}
