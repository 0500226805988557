package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The measurements of {@code bench/slow-machine/run}. No tier runs this class. It takes each
 * engine's example and client from its smoke test. A failed step doesn't stop the run.
 */
class SlowMachineBenchmark {
  private static final int MIN_BUSY_PERCENT = 95;

  /** The rest is for the hogs, and for what the scheduler can't divide between nodes. */
  private static final double SETS_SHARE_OF_FREE_CPU = 0.75;

  private final Duration duration =
      Duration.ofSeconds(Long.parseLong(System.getProperty("upm.slow.seconds", "300")));
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();

  @Test
  void saturatedCpusCauseNoOutage() {
    List<SmokeScenario> engines = chosenEngines();
    try (Cluster cluster = Cluster.inNamespace("bench-slow-hogs")) {
      int atOnce = Boolean.getBoolean("upm.slow.together") ? countSetsThatFit(cluster) : 1;
      for (List<SmokeScenario> group : split(engines, atOnce)) {
        String names = String.join(" and ", group.stream().map(smoke -> smoke.engine).toList());
        attempt(names, "the run", () -> measure(cluster, names, group));
      }
    }
    assertThat(failures).isEmpty();
  }

  static List<SmokeScenario> chosenEngines() {
    Map<String, SmokeScenario> all = new TreeMap<>();
    ReflectionSupport.streamAllClassesInPackage(
            "io.upm.acceptance.node",
            SmokeScenario.class::isAssignableFrom,
            name -> name.endsWith("SmokeIT"))
        .map(type -> (SmokeScenario) ReflectionSupport.newInstance(type))
        .forEach(test -> all.put(test.engine, test));
    String names = System.getProperty("upm.slow.engines", "").strip().toLowerCase(Locale.ROOT);
    List<String> chosen =
        List.copyOf(names.isEmpty() ? all.keySet() : List.of(names.split("[, ]+", -1)));
    assertThat(chosen).as("upm.slow.engines").isNotEmpty().isSubsetOf(all.keySet());
    return chosen.stream().distinct().map(all::get).toList();
  }

  private static int countSetsThatFit(Cluster cluster) {
    double free =
        cluster.client.nodes().list().getItems().stream()
            .mapToDouble(node -> CpuHogs.freeCores(cluster, node))
            .sum();
    return Math.max(1, (int) (free * SETS_SHARE_OF_FREE_CPU / SlowMachineSet.REQUESTED_CORES));
  }

  /** Deals the items out to as few groups as the maximum size allows. */
  static <T> List<List<T>> split(List<T> items, int maxSize) {
    int groups = Math.ceilDiv(items.size(), maxSize);
    return IntStream.range(0, groups)
        .mapToObj(group ->
            IntStream.iterate(group, at -> at < items.size(), at -> at + groups)
                .mapToObj(items::get)
                .toList())
        .toList();
  }

  private void measure(Cluster cluster, String names, List<SmokeScenario> group) {
    var created = new ArrayList<SlowMachineSet>();
    try {
      group.forEach(smoke -> created.add(new SlowMachineSet(smoke)));
      // They start in turn, because all at once would exceed the timeout.
      List<SlowMachineSet> sets = new ArrayList<>(created);
      sets.removeIf(set -> !attempt(set.engine(), "the start", set::start));
      sets.removeIf(set -> !attempt(set.engine(), "the first writes", set::startWriting));
      if (sets.isEmpty()) {
        return;
      }
      attempt(names, "the load", () -> measureUnderLoad(cluster, names, sets));
      // A server that still restarts is a load too.
      sets.forEach(set -> attempt(set.engine(), "the recovery", set::awaitReady));
      for (SlowMachineSet set : sets) {
        attempt(set.engine(), "the kill without load", () -> set.timeKill("without load"));
        attempt(set.engine(), "the check of the data", set::verifyData);
      }
    } finally {
      created.forEach(SlowMachineSet::startDeletion);
      created.forEach(set -> attempt(set.engine(), "the deletion", set::close));
    }
  }

  private void measureUnderLoad(Cluster cluster, String names, List<SlowMachineSet> sets)
      throws IOException {
    List<Pod> neighbors = sets.stream().flatMap(set -> set.pods().stream()).toList();
    Duration limit = duration.plus(Cluster.PATIENCE.multipliedBy(3L * sets.size() + 1));
    int restarts = runtimeRestarts(cluster);
    try (var hogs = new CpuHogs(cluster)) {
      hogs.start(neighbors, limit);
      try (var threads = Executors.newCachedThreadPool()) {
        sets.forEach(set ->
            threads.execute(
                () -> attempt(set.engine(), "the observation", () -> set.observe(duration))));
      }
      long busy = hogs.busyPercent();
      report(names, "CPU request of the hogs", hogs.requestedMillicores() + "m");
      report(names, "busy CPU time", busy + " %");
      report(names, "restarts of the runtime", runtimeRestarts(cluster) - restarts);
      for (SlowMachineSet set : sets) {
        attempt(set.engine(), "the kill under load", () -> set.timeKill("under load"));
      }
      assertThat(hogs.allRun()).as("the CPU hogs still run").isTrue();
      assertThat(busy).as("busy CPU time").isGreaterThanOrEqualTo(MIN_BUSY_PERCENT);
    }
  }

  /** Reports a step's failure, and returns whether it has succeeded. */
  private boolean attempt(String subject, String step, Executable action) {
    try {
      action.execute();
      return true;
    } catch (Throwable e) {
      failures.add(e);
      e.printStackTrace(System.out);
      report(subject, step + " failed", String.join(" ", e.toString().lines().limit(6).toList()));
      return false;
    }
  }

  private static int runtimeRestarts(Cluster cluster) {
    return cluster.client.pods().inNamespace("upm-system").list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().contains("runtime"))
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .mapToInt(container -> container.getRestartCount())
        .sum();
  }

  static synchronized void report(String subject, String figure, Object value) {
    String line = "* %s, %s: %s%n".formatted(subject, figure, value);
    System.out.print(line);
    Path results = Path.of(System.getProperty("upm.slow.results", "../target/slow-machine.md"));
    try {
      Files.createDirectories(results.toAbsolutePath().getParent());
      Files.writeString(results, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
