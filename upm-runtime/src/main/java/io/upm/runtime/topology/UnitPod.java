package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.upm.runtime.kube.EvictionDeadline;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an eviction decision needs to know about a unit's Pod.
 *
 * @param ready whether the Pod is ready and not terminating
 * @param nodeInService whether it has a node that isn't being drained
 * @param deadline when its eviction is allowed even if it is the primary; empty if no eviction was
 *     delayed
 */
record UnitPod(String name, boolean ready, boolean nodeInService, Optional<Instant> deadline) {
  /**
   * Reads the state of a Pod.
   *
   * @param node the node that it runs on; empty if there is none
   */
  static UnitPod of(Pod pod, Optional<Node> node) {
    return new UnitPod(
        pod.getMetadata().getName(),
        isReady(pod),
        node.filter(one -> !isDraining(one, pod)).isPresent(),
        EvictionDeadline.of(pod));
  }

  private static boolean isReady(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() == null
        && pod.getStatus() != null
        && pod.getStatus().getConditions().stream()
            .anyMatch(one -> "Ready".equals(one.getType()) && "True".equals(one.getStatus()));
  }

  /**
   * A node is cordoned before it is drained, and each autoscaler uses its own taint for that. A
   * taint that the Pod doesn't tolerate must have been added after the Pod was scheduled.
   */
  private static boolean isDraining(Node node, Pod pod) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable())
        || node.getSpec().getTaints().stream()
            .filter(taint -> !"PreferNoSchedule".equals(taint.getEffect()))
            .anyMatch(taint ->
                pod.getSpec().getTolerations().stream().noneMatch(one -> tolerates(one, taint)));
  }

  private static boolean tolerates(Toleration toleration, Taint taint) {
    return (isEmpty(toleration.getKey()) || toleration.getKey().equals(taint.getKey()))
        && (isEmpty(toleration.getEffect()) || toleration.getEffect().equals(taint.getEffect()))
        && ("Exists".equals(toleration.getOperator())
            || text(toleration.getValue()).equals(text(taint.getValue())));
  }

  private static boolean isEmpty(@Nullable String text) {
    return text(text).isEmpty();
  }

  private static String text(@Nullable String text) {
    return text == null ? "" : text;
  }
}
