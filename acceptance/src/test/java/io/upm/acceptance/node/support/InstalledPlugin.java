package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Manages a Plugin resource whose zip files are in the runtime's Pods. */
public record InstalledPlugin(Cluster cluster, String id) {
  /** Puts the built plugin into the runtime's Pods, once under each of these versions. */
  public void offer(Path folder, String... versions) throws IOException {
    for (String version : versions) {
      PluginZip.built(id).version(version).write(folder.resolve(id + "-" + version + ".zip"));
    }
    RuntimePods.ofClusterUnderTest(cluster).put(folder);
  }

  /** Upgrades the plugin, waits until every agent in the namespace has it, and runs the checks. */
  public void whileUpgraded(Path folder, Runnable checks) throws IOException {
    String version = PluginZip.NEWER;
    offer(folder, version);
    try {
      want(version);
      awaitServing(version);
      cluster.await(
          "all agents have " + version,
          () ->
              cluster.list("Unit").stream()
                  .allMatch(unit -> version.equals(Cluster.at(unit, "status", "agent", "plugin"))));
      checks.run();
    } finally {
      remove();
    }
  }

  public void want(String version) {
    want(version, "");
  }

  /**
   * Requests a version without automatic rollback. It stays when its calls fail, as any version
   * does after its probation period.
   */
  public void wantForGood(String version) {
    want(version, ", rollout: {automaticRollback: false}");
  }

  /** Requests a version with further fields of the spec, each after a comma. */
  public void want(String version, String more) {
    String yaml =
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Plugin
        metadata: {name: %s}
        spec: {source: "file:///tmp/%1$s-{version}.zip", version: "%s"%s}
        """
            .formatted(id, version, more);
    cluster
        .client
        .genericKubernetesResources(Cluster.cluster("Plugin"))
        .resource(Serialization.unmarshal(yaml, GenericKubernetesResource.class))
        .fieldManager("acceptance")
        .forceConflicts()
        .serverSideApply();
  }

  public void awaitServing(String version) {
    cluster.await(
        "version " + version + " serves",
        () ->
            find()
                .filter(Cluster::observed)
                .filter(found -> version.equals(Cluster.at(found, "status", "version")))
                .filter(found -> "True".equals(Cluster.condition(found, "Ready", "status")))
                .isPresent());
    awaitPhase(version, "Active");
  }

  /** Ends the probation first, during which the old version may be loaded for comparisons. */
  void awaitReclaimed(String old, String current) {
    wantForGood(current);
    awaitPhase(old, "Reclaimed");
  }

  private void awaitPhase(String version, String phase) {
    cluster.await("version %s is %s".formatted(version, phase), () -> phase.equals(phase(version)));
  }

  private String phase(String version) {
    return find()
        .map(found -> Cluster.at(found, "status", "versions"))
        .filter(List.class::isInstance)
        .stream()
        .flatMap(versions -> ((List<?>) versions).stream())
        .filter(one -> one instanceof Map<?, ?> map && version.equals(map.get("version")))
        .map(one -> String.valueOf(((Map<?, ?>) one).get("phase")))
        .findFirst()
        .orElse("");
  }

  public void remove() {
    cluster.client.genericKubernetesResources(Cluster.cluster("Plugin")).withName(id).delete();
  }

  public Optional<GenericKubernetesResource> find() {
    return Optional.ofNullable(
        cluster.client.genericKubernetesResources(Cluster.cluster("Plugin")).withName(id).get());
  }
}
