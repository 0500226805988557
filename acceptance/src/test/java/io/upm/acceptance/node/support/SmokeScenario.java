package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * The smoke test that every engine passes in the default test run. It applies the engine's example,
 * kills the primary while a client writes, keeps it down until another unit has taken over, and
 * finds every acknowledged write.
 *
 * <p>A subclass names the example and the client. It declares its tags itself, because the test
 * runner reads them from the subclass's source file.
 */
public abstract class SmokeScenario {
  private static final int UNITS = 3;

  /** The minimum number of acknowledged writes before the kill, and again after it. */
  private static final int MIN_WRITES = 20;

  /** How long the client waits for a response before it reconnects. */
  private static final int CLIENT_TIMEOUT_MILLIS = 5000;

  /** Some engines are Java processes too. A JVM that rejects its AOT cache unmaps the file. */
  private static final String PRINT_AOT_MAPPINGS =
      """
      for pid in $(pidof java); do
        if grep -q agent.args /proc/$pid/cmdline; then
          echo "The agent is process $pid."
          grep agent.aot /proc/$pid/maps
        fi
      done
      """;

  /** Says whether the agent is suspended, so that it can't restart a killed engine. */
  enum AgentSignal {
    STOP,
    CONT
  }

  /** Sends the agent a signal, and kills all but it and process 1. */
  private static final String KILL_ENGINE =
      """
      for pid in $(pidof java); do
        if grep -q agent.args /proc/$pid/cmdline; then agent=$pid; fi
      done
      kill -%s "$agent" || exit
      cd /proc
      for pid in [0-9]*; do
        case $pid in 1 | "$$" | "$agent") ;; *) kill -KILL "$pid" ;; esac
      done
      echo The engine is killed.
      """;

  public final String setName;
  final String engine;
  final String topologyKind;

  /**
   * @param engine the name of the plugin, which is also the name of the database's container
   * @param setName the name of the UnitSet in the example
   * @param topologyKind the kind of the resource that manages the set's replication
   */
  public SmokeScenario(String engine, String setName, String topologyKind) {
    this.engine = engine;
    this.setName = setName;
    this.topologyKind = topologyKind;
  }

  /** Returns the example, which has three units. */
  public abstract String manifest() throws IOException;

  /** Returns the example without longer timeouts that only the tests have. */
  protected String manifestWithDefaultTimeouts() throws IOException {
    return manifest();
  }

  /** Returns the engine's client, set up as an application would set it up. */
  public abstract Ledger client(Cluster cluster);

  /** Returns the name of the Pod that accepts the client's writes. */
  public String primary(Cluster cluster) {
    return (String)
        Cluster.at(cluster.find(topologyKind, setName).orElseThrow(), "status", "source");
  }

  /** Runs an engine's further checks. The killed Pod may still be starting. */
  public void afterRecovery(Cluster cluster, String killedPod, Set<Long> acknowledged)
      throws Exception {}

  public static String example(String file) throws IOException {
    return ExampleManifests.withKnownPasswords(file);
  }

  /** The default tier has one node with two cores, which the examples' requests would exceed. */
  public static String withSmallCpuRequest(String manifest) {
    return manifest.replaceAll("requests: \\{cpu: \\w+", "requests: {cpu: 100m");
  }

  @Test
  public void failsOverWithEveryAcknowledgedWriteWhenThePrimaryIsKilled() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-smoke-" + engine)) {
      cluster.apply(withSmallCpuRequest(manifest()));
      awaitReady(cluster);
      assertThat(cluster.client.services().inNamespace(cluster.namespace).list().getItems())
          .flatExtracting(service -> service.getSpec().getPorts())
          .as("A service mesh needs the protocol of each port.")
          .isNotEmpty()
          .allMatch(port -> port.getAppProtocol() != null);
      Ledger client = client(cluster);
      try (var writer = NumberedWriter.start(client, CLIENT_TIMEOUT_MILLIS)) {
        awaitMoreWrites(cluster, writer, "before the kill");
        assertAgentUsesAotCache(cluster, setName + "-0");

        String primary = primary(cluster);
        checkActivity(cluster, primary);
        long lastBeforeKill = writer.newest();
        killEngine(cluster, primary, AgentSignal.STOP);
        cluster.await(
            "another unit takes over from " + primary,
            () -> {
              String now = primary(cluster);
              return now != null && now.startsWith(setName) && !now.equals(primary);
            });
        awaitMoreWrites(cluster, writer, "while the old primary is down");
        killAndAwaitReplacement(cluster, primary);
        long lastBeforeReplacement = writer.newest();
        awaitMoreWrites(cluster, writer, "after the kill");
        Set<Long> acknowledged = writer.stop();

        NumberedWriter.awaitRows(cluster, client, acknowledged);
        assertThat(acknowledged)
            .as("writes that were acknowledged before the kill")
            .anyMatch(write -> write <= lastBeforeKill);
        assertThat(acknowledged)
            .as("writes that were acknowledged after the kill")
            .anyMatch(write -> write > lastBeforeReplacement);
        afterRecovery(cluster, primary, acknowledged);
      }
    }
  }

  void killEngine(Cluster cluster, String pod, AgentSignal signal) {
    assertThat(cluster.exec(pod, engine, "/bin/sh", "-c", KILL_ENGINE.formatted(signal)))
        .contains("The engine is killed.");
  }

  /** Waits for replication too, because a failover needs replicas that are in sync. */
  void awaitReady(Cluster cluster) {
    cluster.awaitReady(setName, UNITS);
    cluster.await(
        "%s %s is ready".formatted(topologyKind, setName),
        () ->
            cluster
                .find(topologyKind, setName)
                .filter(topology -> Boolean.TRUE.equals(Cluster.at(topology, "status", "ready")))
                .isPresent());
  }

  static void awaitMoreWrites(Cluster cluster, NumberedWriter writer, String when) {
    int target = writer.acknowledgedSoFar() + MIN_WRITES;
    try {
      cluster.await(
          "%d acknowledged writes %s".formatted(MIN_WRITES, when),
          () -> writer.acknowledgedSoFar() >= target);
    } catch (AssertionError e) {
      throw new AssertionError(
          "%s%nThe client's errors were: %s"
              .formatted(e.getMessage(), writer.errors().stream().distinct().limit(10).toList()),
          e);
    }
  }

  private void assertAgentUsesAotCache(Cluster cluster, String pod) {
    assertThat(cluster.exec(pod, engine, "/bin/sh", "-c", PRINT_AOT_MAPPINGS))
        .as("The agent in Pod %s must map its AOT cache. Check the image's training run.", pod)
        .contains("/agent.aot");
  }

  private static void killAndAwaitReplacement(Cluster cluster, String name) {
    Pod pod = cluster.pod(name).orElseThrow();
    String uid = pod.getMetadata().getUid();
    cluster.client.resource(pod).withGracePeriod(0).delete();
    cluster.await(
        "Pod %s is recreated".formatted(name),
        () -> cluster.pod(name).filter(now -> !uid.equals(now.getMetadata().getUid())).isPresent());
  }

  /** Checks {@code upm top} while the client writes. */
  protected void checkActivity(Cluster cluster, String primary) throws Exception {}

  /** Waits until {@code upm top} shows a row with this pattern, and returns its first column. */
  protected static String awaitActivity(Cluster cluster, String unit, String pattern) {
    return Awaitility.await(pattern)
        .atMost(Cluster.PATIENCE)
        .until(
            () ->
                new Tool(cluster.namespace)
                    .runInProcess("top", unit, "-o", "wide")
                    .out()
                    .lines()
                    .filter(Pattern.compile(pattern).asPredicate())
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow()
        .strip()
        .split(" ", 2)[0];
  }
}
