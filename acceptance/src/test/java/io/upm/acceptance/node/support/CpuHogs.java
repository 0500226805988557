package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs Pods with busy loops. They request nearly all CPU that their node has left, so every other
 * Pod gets little more than its own request, as on a full node.
 */
final class CpuHogs implements AutoCloseable {
  private static final int PODS_PER_NODE = 4;
  private static final int LOOPS_PER_CORE = 4;
  private static final String LOOP = "while :; do :; done & ";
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
            command: [/bin/sh, -c, "%swait"]
            resources: {requests: {cpu: %dm}}
      """;

  private final Cluster cluster;
  private final List<String> names = new ArrayList<>();
  private long[] ticksAtStart;
  private long requestedMillicores;

  CpuHogs(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * @param neighbors the Pods whose nodes get hogs. Their images must have a shell
   * @param limit ends the Pods even if this process is killed
   */
  void start(List<Pod> neighbors, Duration limit) throws IOException {
    var imagesByNode = new TreeMap<String, String>();
    neighbors.stream()
        .map(Pod::getSpec)
        .forEach(
            pod -> imagesByNode.put(pod.getNodeName(), pod.getContainers().getFirst().getImage()));
    imagesByNode.forEach((name, image) -> {
      Node node = cluster.client.nodes().withName(name).require();
      long millicores =
          (long) (freeCores(cluster, node) * SHARE_OF_FREE_CPU * 1000 / PODS_PER_NODE);
      int loops = LOOPS_PER_CORE * (int) Math.ceil(allocatableCores(node));
      for (int index = 0; index < PODS_PER_NODE; index++) {
        names.add("cpu-hog-" + names.size());
        requestedMillicores += millicores;
        cluster.apply(
            POD.formatted(
                names.getLast(), name, limit.toSeconds(), image, LOOP.repeat(loops), millicores));
      }
    });
    cluster.await("the CPU hogs run", this::allRun);
    ticksAtStart = readCpuTicks();
  }

  long requestedMillicores() {
    return requestedMillicores;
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

  /** Returns the CPU that no Pod on the node has requested. */
  static double freeCores(Cluster cluster, Node node) {
    return Math.max(
        0, allocatableCores(node) - requestedCores(cluster, node.getMetadata().getName()));
  }

  private static double allocatableCores(Node node) {
    return cores(node.getStatus().getAllocatable().get("cpu"));
  }

  private static double requestedCores(Cluster cluster, String node) {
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
