package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs Pods with busy loops. They request nearly all CPU that their node has left, so every other
 * Pod gets little more than its own request, as on a full node.
 */
final class CpuHogs implements AutoCloseable {
  private static final int PODS_PER_NODE = 4;
  private static final double SHARE_OF_FREE_CPU = 0.9;
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: %s}
      spec:
        nodeName: %s
        restartPolicy: Never
        activeDeadlineSeconds: %d
        terminationGracePeriodSeconds: 1
        automountServiceAccountToken: false
        containers:
          - name: hog
            image: "%s"
            command: [sh, -c, "for loop in 1 2 3 4; do for core in `seq %d`; do while :; do :; done & done; done; wait"]
            resources: {requests: {cpu: %dm}}
      """;

  private final Cluster cluster;
  private final List<String> names = new ArrayList<>();
  private final long[] ticksAtStart;

  /**
   * @param image has a shell, and is on those nodes
   * @param limit ends the Pods even if this process is killed
   */
  CpuHogs(Cluster cluster, List<String> nodes, String image, Duration limit) throws IOException {
    this.cluster = cluster;
    for (String node : nodes) {
      double cores =
          cores(
              cluster
                  .client
                  .nodes()
                  .withName(node)
                  .require()
                  .getStatus()
                  .getAllocatable()
                  .get("cpu"));
      long millicores =
          (long) ((cores - requestedCores(node)) * SHARE_OF_FREE_CPU * 1000 / PODS_PER_NODE);
      for (int index = 0; index < PODS_PER_NODE; index++) {
        String name = "cpu-hog-" + names.size();
        names.add(name);
        cluster.applyOnce(
            POD.formatted(
                name, node, limit.toSeconds(), image, (int) Math.ceil(cores), millicores));
      }
    }
    cluster.await("the CPU hogs run", this::allRun);
    ticksAtStart = readCpuTicks();
  }

  boolean allRun() {
    return names.stream()
        .allMatch(name ->
            cluster
                .pod(name)
                .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                .isPresent());
  }

  /** Returns how busy this machine, which hosts the nodes, has been since the Pods started. */
  long busyPercent() throws IOException {
    long[] now = readCpuTicks();
    long idle = now[3] + now[4] - ticksAtStart[3] - ticksAtStart[4];
    return 100 - 100 * idle / (LongStream.of(now).sum() - LongStream.of(ticksAtStart).sum());
  }

  /** Returns user, nice, system, idle, iowait, irq, softirq and steal. */
  private static long[] readCpuTicks() throws IOException {
    return Stream.of(Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1))
        .skip(1)
        .limit(8)
        .mapToLong(Long::parseLong)
        .toArray();
  }

  private double requestedCores(String node) {
    return cluster
        .client
        .pods()
        .inAnyNamespace()
        .withField("spec.nodeName", node)
        .list()
        .getItems()
        .stream()
        .filter(pod -> !pod.getStatus().getPhase().matches("Succeeded|Failed"))
        .map(Pod::getSpec)
        .flatMap(spec -> spec.getContainers().stream())
        .mapToDouble(container -> cores(container.getResources().getRequests().get("cpu")))
        .sum();
  }

  private static double cores(Quantity quantity) {
    return quantity == null ? 0 : quantity.getNumericalAmount().doubleValue();
  }

  @Override
  public void close() {
    names.forEach(
        name -> cluster.client.pods().inNamespace(cluster.namespace).withName(name).delete());
    cluster.await(
        "the CPU hogs are gone",
        () -> names.stream().allMatch(name -> cluster.pod(name).isEmpty()));
  }
}
