package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.runtime.unit.UnitDecision.Awaited;
import java.util.Optional;

/**
 * Decides what to do about a Pod whose node is lost. Has no side effects. The rules:
 *
 * <ol>
 *   <li>An unreachable node may still be running, and its Pod may still write. Nothing is done, and
 *       the user is told how to declare the node dead.
 *   <li>The Pod can no longer write if its node is not ready and has the out-of-service taint, or
 *       if the kubelet reported that all its containers have terminated.
 *   <li>Even then, it is replaced only if another node can attach its volumes.
 * </ol>
 */
final class LostNode {
  private LostNode() {}

  /** The state of a Pod's node. */
  sealed interface Verdict {
    /** The node is ready, or the Pod has none. */
    record Healthy() implements Verdict {}

    /** The node is lost, and the Unit is down until someone acts. */
    record Lost(Awaited awaited) implements Verdict {}

    /** The node is lost, and the Pod can safely be replaced. */
    record Replaceable(String reason) implements Verdict {}
  }

  static Verdict judge(UnitView view, Pod pod) {
    Optional<NodeState> node = view.placement().node();
    if (node.isEmpty() || node.get().isReady()) {
      return new Verdict.Healthy();
    }
    NodeState lost = node.get();
    if (!lost.exists()) {
      return new Verdict.Lost(
          new Awaited(
              "node %s is no longer part of the cluster, so Kubernetes will delete the Pod"
                  .formatted(lost.name()),
              whyPinned(view, lost.name()).orElse("")));
    }
    if (lost.outOfService() || allContainersTerminated(pod)) {
      return whyPinned(view, lost.name())
          .<Verdict>map(advice -> new Verdict.Lost(new Awaited(describeNotReady(lost), advice)))
          .orElseGet(() -> new Verdict.Replaceable(describeNotReady(lost) + fencingEvidence(lost)));
    }
    return new Verdict.Lost(
        new Awaited(
            describeNotReady(lost),
            whyPinned(view, lost.name())
                .orElse(
                    ("if the node is powered off, taint it to have the Pod recreated on another"
                            + " node: kubectl taint nodes %s %s=nodeshutdown:NoExecute")
                        .formatted(lost.name(), NodeState.OUT_OF_SERVICE))));
  }

  private static String describeNotReady(NodeState node) {
    String since = node.since().isEmpty() ? "" : " (since " + node.since() + ")";
    return "node %s is not ready%s".formatted(node.name(), since);
  }

  private static String fencingEvidence(NodeState node) {
    return node.outOfService()
        ? ", and is out of service"
        : ", and the Pod's containers have terminated";
  }

  /** Explains why the Pod can't move to another node and what to do. Returns empty if it can. */
  private static Optional<String> whyPinned(UnitView view, String node) {
    if (view.unit().getSpec().boundToNode()) {
      return Optional.of(
          ("the Unit is bound to node %s: bring the node back, or set spec.unbindNode" + " to true")
              .formatted(node));
    }
    return view.placement().nodeLocalClaims().isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("the volume of PVC %s can only be used on node %s: bring the node back, or"
                        + " delete the")
                    .formatted(String.join(", ", view.placement().nodeLocalClaims()), node)
                + " PVC and the Pod to start with an empty volume");
  }

  private static boolean allContainersTerminated(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null
        && !pod.getStatus().getContainerStatuses().isEmpty()
        && pod.getStatus().getContainerStatuses().stream()
            .allMatch(
                status -> status.getState() != null && status.getState().getTerminated() != null);
  }
}
