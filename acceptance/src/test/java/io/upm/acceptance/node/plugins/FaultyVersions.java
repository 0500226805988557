package io.upm.acceptance.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.InstalledPlugin;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.PluginZip;
import io.upm.acceptance.node.support.RuntimePods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Rolls out versions of one plugin while a client writes over new connections, and checks that no
 * database notices.
 */
final class FaultyVersions {
  private static final Duration WITHDRAWAL_LIMIT = Duration.ofMinutes(2);

  private final Cluster cluster;
  private final InstalledPlugin plugin;
  private final Path original;
  private final Path zips;
  private int versions;

  FaultyVersions(InstalledPlugin plugin, PluginZip zip, Path folder) throws IOException {
    this.cluster = plugin.cluster();
    this.plugin = plugin;
    this.original = folder.resolve("original.zip");
    this.zips = Files.createDirectories(folder.resolve("zips"));
    zip.write(original);
  }

  /** Gives the runtime a new version without a fault, and returns its number. */
  String offerSound() throws IOException {
    return offer(PluginZip.of(original));
  }

  String offerFaulty(String className, String method, String fault) throws IOException {
    return offer(PluginZip.of(original).injectFault(className, method, fault));
  }

  private String offer(PluginZip zip) throws IOException {
    String version = "100.%d.0".formatted(versions++);
    Path file = zips.resolve("%s-%s.zip".formatted(plugin.id(), version));
    zip.version(version).write(file);
    RuntimePods.ofClusterUnderTest(cluster).put(zips);
    Files.delete(file);
    return version;
  }

  /**
   * Requests a version, and returns the Plugin's reason and message once every agent is back at the
   * version that it had.
   */
  String awaitWithdrawal(Runnable request) {
    Map<String, Object> before = agentVersions();
    long began = System.nanoTime();
    request.run();
    cluster.await(
        "the version is withdrawn",
        () ->
            plugin
                    .find()
                    .filter(Cluster::observed)
                    .filter(one -> "False".equals(Cluster.condition(one, "Ready", "status")))
                    .isPresent()
                && agentVersions().equals(before));
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    var object = plugin.find().orElseThrow();
    String outcome =
        Cluster.condition(object, "Ready", "reason")
            + ": "
            + Cluster.condition(object, "Ready", "message");
    System.out.printf("%s, %d s after the request: %s%n", plugin.id(), took.toSeconds(), outcome);
    assertThat(took).isLessThan(WITHDRAWAL_LIMIT);
    return outcome;
  }

  /**
   * Asserts that no connection fails, no write is lost, and no server restarts or changes its role.
   */
  void whileServing(Ledger ledger, Runnable rollout) {
    Map<String, Object> servers = servers();
    try (var writer = NumberedWriter.start(new ReconnectingLedger(ledger), 20_000).slowly()) {
      rollout.run();
      cluster.await(
          "all sets are ready",
          () ->
              cluster.list("UnitSet").stream()
                  .allMatch(set -> "True".equals(Cluster.condition(set, "Ready", "status"))));
      int written = writer.acknowledgedSoFar();
      cluster.await("further writes", () -> writer.acknowledgedSoFar() > written + 3);
      assertThat(writer.errors()).as("errors of the client").isEmpty();
      NumberedWriter.awaitRows(cluster, ledger, writer.stop());
    }
    assertThat(servers()).isEqualTo(servers);
  }

  Map<String, Object> agentVersions() {
    return byUnit(unit -> String.valueOf(Cluster.at(unit, "status", "agent", "plugin")));
  }

  String log(String pod) {
    return cluster
        .client
        .pods()
        .inNamespace(cluster.namespace)
        .withName(pod)
        .inContainer(plugin.id())
        .getLog();
  }

  private Map<String, Object> servers() {
    return byUnit(unit ->
        "%s %s %s"
            .formatted(
                cluster.pod(unit.getMetadata().getName()).orElseThrow().getMetadata().getUid(),
                Cluster.at(unit, "status", "engineStarts"),
                Cluster.at(unit, "status", "role")));
  }

  private Map<String, Object> byUnit(Function<GenericKubernetesResource, Object> value) {
    return cluster.list("Unit").stream()
        .collect(Collectors.toMap(unit -> unit.getMetadata().getName(), value));
  }
}
