package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Kills the leading runtime as soon as its {@code FailoverRecord} shows a given number of steps of
 * a failover or switchover.
 */
final class RuntimeKill implements AutoCloseable {
  private final Cluster cluster;
  private final long epoch;
  private final int steps;
  private final Pod leader;
  private final long process;
  private final CompletableFuture<String> done = new CompletableFuture<>();
  private final Watch watch;

  /**
   * @param epoch the topology's epoch before the fault
   * @param steps the number of steps before the kill; with fewer, the kill follows the last one
   */
  RuntimeKill(Cluster cluster, long epoch, int steps) {
    this.cluster = cluster;
    this.epoch = epoch;
    this.steps = steps;
    this.leader = cluster.leader().orElseThrow();
    this.process = PodProcesses.get(leader, "java");
    this.watch = cluster.watch("FailoverRecord", this::changed);
  }

  /** Waits for the kill, and returns the kind of the last step before it. */
  String await() {
    cluster.await("the runtime has taken %d steps and is killed".formatted(steps), done::isDone);
    cluster.await("its node has noticed", this::hasEnded);
    // A new Pod starts at once. The same Pod would be in CrashLoopBackOff after a few kills.
    cluster.client.resource(leader).withGracePeriod(0).delete();
    return done.join();
  }

  private boolean hasEnded() {
    return cluster.client.resource(leader).get().getStatus().getContainerStatuses().stream()
        .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
        .anyMatch(state -> state.getTerminated() != null);
  }

  @Override
  public void close() {
    watch.close();
  }

  private void changed(GenericKubernetesResource record) {
    boolean now =
        Cluster.at(record, "spec", "epoch") instanceof Number its && its.longValue() > epoch;
    List<?> taken = Cluster.at(record, "spec", "steps") instanceof List<?> some ? some : List.of();
    boolean over = Cluster.at(record, "spec", "ended") != null;
    if (now && !done.isDone() && (taken.size() >= steps || over)) {
      ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
      done.complete(
          !taken.isEmpty() && taken.getLast() instanceof Map<?, ?> last
              ? String.valueOf(last.get("kind"))
              : "the decision");
    }
  }
}
