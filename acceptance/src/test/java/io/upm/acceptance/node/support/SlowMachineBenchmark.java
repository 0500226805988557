package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The measurements of {@code bench/slow-machine/run}. No tier runs this class. It takes each
 * engine's example and client from its smoke test.
 */
class SlowMachineBenchmark {
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);
  private static final int CLIENT_TIMEOUT_MILLIS = 5000;
  private static final int MIN_BUSY_PERCENT = 95;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Duration duration =
      Duration.ofSeconds(Long.parseLong(System.getProperty("upm.slow.seconds", "300")));
  private SmokeScenario smoke;

  static List<String> engines() {
    List<String> all = List.copyOf(smokeTests().keySet());
    String names = System.getProperty("upm.slow.engines", "").strip().toLowerCase(Locale.ROOT);
    List<String> chosen = names.isEmpty() ? all : List.of(names.split("[, ]+", -1));
    assertThat(chosen).as("upm.slow.engines").isSubsetOf(all);
    return chosen;
  }

  private static Map<String, SmokeScenario> smokeTests() {
    var tests = new TreeMap<String, SmokeScenario>();
    ReflectionSupport.streamAllClassesInPackage(
            "io.upm.acceptance.node",
            SmokeScenario.class::isAssignableFrom,
            name -> name.endsWith("SmokeIT"))
        .map(type -> (SmokeScenario) ReflectionSupport.newInstance(type))
        .forEach(test -> tests.put(test.engine, test));
    return tests;
  }

  @ParameterizedTest
  @MethodSource("engines")
  void saturatedCpusCauseNoOutage(String engine) throws Exception {
    smoke = smokeTests().get(engine);
    try (Cluster cluster = Cluster.inNamespace("bench-slow-" + engine)) {
      cluster.apply(SmokeScenario.withSmallCpuRequest(smoke.manifestWithDefaultTimeouts()));
      smoke.awaitReady(cluster);
      Ledger client = smoke.client(cluster);
      try (var writer = NumberedWriter.start(client, CLIENT_TIMEOUT_MILLIS)) {
        SmokeScenario.awaitMoreWrites(cluster, writer, "before the load");
        OutageCounts.Totals totals;
        try (CpuHogs hogs = startHogs(cluster)) {
          totals = observe(cluster, writer);
          report("busy CPU time", hogs.busyPercent() + " %");
          assertThat(hogs.allRun()).as("the CPU hogs still run").isTrue();
          assertThat(hogs.busyPercent())
              .as("busy CPU time")
              .isGreaterThanOrEqualTo(MIN_BUSY_PERCENT);
          report("time without writes after a kill, under load", timeKill(cluster, writer));
        }
        report("time without writes after a kill, without load", timeKill(cluster, writer));
        NumberedWriter.awaitRows(cluster, client, writer.stop());
        assertThat(totals).isEqualTo(new OutageCounts.Totals(0, 0, 0, totals.samples()));
      }
    }
  }

  private CpuHogs startHogs(Cluster cluster) throws IOException {
    List<String> nodes =
        Stream.of("-0", "-1", "-2")
            .map(suffix -> cluster.nodeOf(smoke.setName + suffix))
            .distinct()
            .toList();
    String image =
        cluster
            .pod(smoke.setName + "-0")
            .orElseThrow()
            .getSpec()
            .getContainers()
            .getFirst()
            .getImage();
    return new CpuHogs(cluster, nodes, image, duration.plus(Cluster.PATIENCE.multipliedBy(3)));
  }

  private OutageCounts.Totals observe(Cluster cluster, NumberedWriter writer)
      throws IOException, InterruptedException {
    var counts = new OutageCounts();
    int writes = writer.acknowledgedSoFar();
    int errors = writer.errors().size();
    int restarts = runtimeRestarts(cluster);
    writer.countFromNow();
    Instant end = Instant.now().plus(duration);
    try (var _ =
        cluster.watch(
            smoke.topologyKind,
            topology -> {
              JsonNode status = JSON.valueToTree(Cluster.at(topology, "status"));
              counts.onTopologyStatus(status);
              if (!status.path("ready").asBoolean()) {
                System.out.printf(
                    "%s not ready: %s%n", Instant.now(), Cluster.conditions(topology));
              }
            })) {
      while (Instant.now().isBefore(end)) {
        Thread.sleep(SAMPLE_INTERVAL);
        Tool.Result status = new Tool(cluster.namespace).status(smoke.setName);
        if (!status.out().isBlank()) {
          counts.onStatusText(status.out(), writer.acknowledgedSoFar());
        }
        if (smoke.engine.equals("kafka")) {
          counts.onPartitionLeader(smoke.primary(cluster));
        }
        System.out.printf(
            "%s %d writes. %s%n",
            Instant.now(),
            writer.acknowledgedSoFar(),
            status.out().lines().findFirst().orElse(status.err()));
      }
    }
    OutageCounts.Totals totals = counts.totals();
    report("failovers in %d s".formatted(duration.toSeconds()), totals.failovers());
    report("lost quorums", totals.lostQuorums());
    report("false \"down\"", "%d of %d samples".formatted(totals.falseDowns(), totals.samples()));
    report("restarts of the runtime", runtimeRestarts(cluster) - restarts);
    report(
        "writes",
        "%d, and %d errors"
            .formatted(writer.acknowledgedSoFar() - writes, writer.errors().size() - errors));
    // A pause is measured when it ends.
    SmokeScenario.awaitMoreWrites(cluster, writer, "under load");
    report("longest time without writes", writer.longestPause().toMillis() + " ms");
    assertThat(totals.samples()).as("answers of upm status").isPositive();
    return totals;
  }

  /** The agent keeps running, as in the fault {@code SERVER_KILLED} of {@code bench/failover}. */
  private String timeKill(Cluster cluster, NumberedWriter writer) {
    smoke.awaitReady(cluster);
    SmokeScenario.awaitMoreWrites(cluster, writer, "before the kill");
    String primary = smoke.primary(cluster);
    writer.countFromNow();
    smoke.killEngine(cluster, primary, SmokeScenario.AgentSignal.CONT);
    SmokeScenario.awaitMoreWrites(cluster, writer, "after the kill");
    return "%d ms; %s was killed, and the primary is %s"
        .formatted(writer.longestPause().toMillis(), primary, smoke.primary(cluster));
  }

  private static int runtimeRestarts(Cluster cluster) {
    return cluster.client.pods().inNamespace("upm-system").list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().contains("runtime"))
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .mapToInt(container -> container.getRestartCount())
        .sum();
  }

  private void report(String figure, Object value) throws IOException {
    String line = "* %s, %s: %s%n".formatted(smoke.engine, figure, value);
    System.out.print(line);
    Files.writeString(
        Path.of(System.getProperty("upm.slow.results", "../target/slow-machine.md")),
        line,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
