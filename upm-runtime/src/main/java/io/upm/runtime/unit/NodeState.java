package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.Optional;

/**
 * The state of a Kubernetes node.
 *
 * @param name the node's name
 * @param exists whether the node is in the cluster
 * @param ready the status of its Ready condition: True, False or Unknown
 * @param since that condition's last transition time; empty if unknown
 * @param outOfService whether it has the taint that declares it shut down
 * @param zone its label {@value #ZONE}; empty if it has none
 */
public record NodeState(
    String name, boolean exists, String ready, String since, boolean outOfService, String zone) {
  public static final String ZONE = "topology.kubernetes.io/zone";

  /** The taint that an administrator sets on a node that is shut down. */
  static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  static NodeState of(String name, Optional<Node> node) {
    if (node.isEmpty()) {
      return new NodeState(name, false, "Unknown", "", false, "");
    }
    var condition =
        node.get().getStatus() == null
            ? Optional.<NodeCondition>empty()
            : node.get().getStatus().getConditions().stream()
                .filter(one -> "Ready".equals(one.getType()))
                .findFirst();
    return new NodeState(
        name,
        true,
        condition.map(one -> one.getStatus()).orElse("Unknown"),
        condition.map(one -> one.getLastTransitionTime()).orElse(""),
        node.get().getSpec() != null
            && node.get().getSpec().getTaints().stream()
                .anyMatch(taint -> OUT_OF_SERVICE.equals(taint.getKey())),
        node.get().getMetadata().getLabels().getOrDefault(ZONE, ""));
  }

  boolean isReady() {
    return exists && "True".equals(ready);
  }
}
