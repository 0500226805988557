package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Changes the plugin version of a running set while a client writes. */
public final class PluginExchange {
  private static final int UNITS = 3;
  private static final Duration RECLAIM = Duration.ofSeconds(60);

  private final Cluster cluster;
  private final ReplicatedSet set;
  private final InstalledPlugin plugin;

  public PluginExchange(ReplicatedSet set) {
    this.cluster = set.cluster();
    this.set = set;
    this.plugin = new InstalledPlugin(cluster, set.engine().container());
  }

  public InstalledPlugin plugin() {
    return plugin;
  }

  /** Changes the version, and asserts that nothing restarts, no write fails and no row is lost. */
  public void underWrites(String before, String after) {
    Map<String, String> pods = pods();
    Map<String, String> servers = servers();
    try (var writer = NumberedWriter.start(set.ledger(), 20_000)) {
      awaitRows(writer);
      int rows = writer.acknowledgedSoFar();
      long began = System.nanoTime();
      plugin.want(after);
      awaitEverywhere(after);
      Duration everywhere = Duration.ofNanos(System.nanoTime() - began);
      plugin.awaitReclaimed(before, after);
      Duration reclaimed = Duration.ofNanos(System.nanoTime() - began);
      System.out.printf(
          "%s %s -> %s: in all agents after %d ms, old one reclaimed after %d ms, %d rows"
              + " meanwhile%n",
          plugin.id(),
          before,
          after,
          everywhere.toMillis(),
          reclaimed.toMillis(),
          writer.acknowledgedSoFar() - rows);
      assertThat(reclaimed).isLessThanOrEqualTo(everywhere.plus(RECLAIM));
      awaitRows(writer);
      assertThat(writer.errors()).as("errors of the client").isEmpty();
      set.awaitRowsOnAll(UNITS, writer.stop());
    }
    assertThat(pods()).as("Pods and their restarts").isEqualTo(pods);
    assertThat(servers()).as("processes of the servers").isEqualTo(servers);
  }

  public void awaitEverywhere(String version) {
    plugin.awaitServing(version);
    cluster.await(
        "all agents have " + version,
        () ->
            cluster.list("Unit").stream()
                .filter(this::isOfSet)
                .allMatch(unit -> version.equals(Cluster.at(unit, "status", "agent", "plugin"))));
  }

  /** Waits until more rows have been acknowledged. */
  private void awaitRows(NumberedWriter writer) {
    int now = writer.acknowledgedSoFar();
    cluster.await("rows of the client", () -> writer.acknowledgedSoFar() > now + 50);
  }

  private Map<String, String> pods() {
    return byName(pod -> pod.getMetadata().getUid() + " " + cluster.restarts(name(pod)));
  }

  /**
   * Returns each Pod's oldest server process. A server may fork a process of the same name for each
   * connection.
   */
  private Map<String, String> servers() {
    Replicated engine = set.engine();
    return byName(pod ->
        cluster.pidOf(name(pod), engine.container(), engine.server()).replaceFirst(".* ", ""));
  }

  private Map<String, String> byName(Function<Pod, String> value) {
    return cluster.client.pods().inNamespace(cluster.namespace).list().getItems().stream()
        .filter(this::isOfSet)
        .collect(Collectors.toMap(PluginExchange::name, value, (a, b) -> a, TreeMap::new));
  }

  private boolean isOfSet(HasMetadata object) {
    return name(object).startsWith(set.name() + "-");
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }
}
