package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** One engine's set and its writer in the {@link SlowMachineBenchmark}, in their own namespace. */
final class SlowMachineSet implements AutoCloseable {
  /** Three units request 100m each. */
  static final double REQUESTED_CORES = 0.3;

  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);
  private static final int CLIENT_TIMEOUT_MILLIS = 5000;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final SmokeScenario smoke;
  private final Cluster cluster;
  private final OutageCounts counts = new OutageCounts();
  private Ledger client;
  private NumberedWriter writer;

  SlowMachineSet(SmokeScenario smoke) {
    this.smoke = smoke;
    this.cluster = Cluster.inNamespace("bench-slow-" + smoke.engine);
  }

  String engine() {
    return smoke.engine;
  }

  void start() throws IOException {
    cluster.apply(SmokeScenario.withSmallCpuRequest(smoke.manifestWithDefaultTimeouts()));
    awaitReady();
  }

  void awaitReady() {
    smoke.awaitReady(cluster);
  }

  void startWriting() {
    awaitReady();
    client = smoke.client(cluster);
    writer = NumberedWriter.start(client, CLIENT_TIMEOUT_MILLIS);
    SmokeScenario.awaitMoreWrites(cluster, writer, "before the load");
  }

  List<Pod> pods() {
    return Stream.of("-0", "-1", "-2")
        .flatMap(suffix -> cluster.pod(smoke.setName + suffix).stream())
        .toList();
  }

  /** Counts and reports the outages, and fails if there is one. */
  void observe(Duration duration) throws InterruptedException {
    int writes = writer.acknowledgedSoFar();
    int errors = writer.errors().size();
    writer.countFromNow();
    Instant end = Instant.now().plus(duration);
    try (var _ = cluster.watch(smoke.topologyKind, this::onTopology)) {
      while (Instant.now().isBefore(end)) {
        Thread.sleep(SAMPLE_INTERVAL);
        sample();
      }
    }
    OutageCounts.Totals totals = counts.totals();
    report("failovers in %d s".formatted(duration.toSeconds()), totals.failovers());
    report("lost quorums", totals.lostQuorums());
    report("false \"down\"", "%d of %d samples".formatted(totals.falseDowns(), totals.samples()));
    List<String> newErrors = writer.errors().stream().skip(errors).toList();
    report(
        "writes",
        "%d, and %d errors".formatted(writer.acknowledgedSoFar() - writes, newErrors.size()));
    newErrors.stream().distinct().limit(10).forEach(this::log);
    // A pause is measured when it ends.
    SmokeScenario.awaitMoreWrites(cluster, writer, "under load");
    report("longest time without writes", writer.longestPause().toMillis() + " ms");
    assertThat(totals.samples()).as("answers of upm status").isPositive();
    assertThat(totals).isEqualTo(new OutageCounts.Totals(0, 0, 0, totals.samples()));
  }

  private void onTopology(GenericKubernetesResource topology) {
    JsonNode status = JSON.valueToTree(Cluster.at(topology, "status"));
    counts.onTopologyStatus(status);
    if (!status.path("ready").asBoolean()) {
      log("not ready: " + status);
    }
  }

  private void sample() {
    try {
      Tool.Result status = new Tool(cluster.namespace).status(smoke.setName);
      int writes = writer.acknowledgedSoFar();
      log("%d writes. %s".formatted(writes, status.out().lines().findFirst().orElse(status.err())));
      if (!status.out().isBlank()) {
        counts.onStatusText(status.out(), writes);
      }
      if (smoke.engine.equals("kafka")) {
        counts.onPartitionLeader(smoke.primary(cluster));
      }
    } catch (RuntimeException e) {
      report("a sample failed", e);
    }
  }

  /** The agent keeps running, as in the fault {@code SERVER_KILLED} of {@code bench/failover}. */
  void timeKill(String load) {
    awaitReady();
    SmokeScenario.awaitMoreWrites(cluster, writer, "before the kill");
    String primary = smoke.primary(cluster);
    writer.countFromNow();
    smoke.killEngine(cluster, primary, SmokeScenario.AgentSignal.CONT);
    SmokeScenario.awaitMoreWrites(cluster, writer, "after the kill");
    report(
        "time without writes after a kill, " + load,
        "%d ms; %s was killed, and the primary is %s"
            .formatted(writer.longestPause().toMillis(), primary, smoke.primary(cluster)));
  }

  /** Stops the writer, and waits for the killed unit and for every acknowledged write. */
  void verifyData() {
    NumberedWriter.awaitRows(cluster, client, writer.stop());
    report("lost writes", 0);
    awaitReady();
  }

  /** Closing a cluster waits for the previous one's namespace, so all are deleted first. */
  void startDeletion() {
    cluster.startDeletion();
  }

  @Override
  public void close() {
    if (writer != null) {
      writer.close();
    }
    cluster.close();
  }

  private void report(String figure, Object value) {
    SlowMachineBenchmark.report(smoke.engine, figure, value);
  }

  private void log(String line) {
    System.out.println("%s %s: %s".formatted(Instant.now(), smoke.engine, line));
  }
}
