package io.upm.acceptance.node.common;

import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import java.util.ArrayList;
import java.util.List;

/** A single-unit Redis set that starts quickly, for tests in which the engine doesn't matter. */
record SmallRedis(Cluster cluster, String name) {
  /**
   * Applies the set, and a Secret of the same name.
   *
   * @param more additional lines for the spec
   * @param changes pairs of a text in the manifest and its replacement
   */
  void apply(String more, String... changes) {
    String yaml =
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: %1$s}
        stringData: {admin: a-1, default: d-1, replication: r-1, monitor: m-1}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: %1$s}
        spec:
          type: redis
          version: "8.8.0"
          units: 1
          resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 256Mi}}
          storages: [{name: data, mountPath: /DATA_MOUNT, size: 1Gi}]
          secret: {name: %1$s, mountPath: /SECRET_MOUNT}
        """
                .formatted(name)
            + more.indent(2);
    for (int at = 0; at < changes.length; at += 2) {
      yaml = yaml.replace(changes[at], changes[at + 1]);
    }
    cluster.apply(yaml);
  }

  String unit() {
    return name + "-0";
  }

  void awaitReady() {
    cluster.awaitReady(name, 1);
  }

  /** Changes its spec by a JSON merge patch. */
  void change(String spec) {
    kubectl("patch unitset %s --type merge --patch '{\"spec\": %s}'".formatted(name, spec));
  }

  /** Runs kubectl in the set's namespace. */
  void kubectl(String arguments) {
    Advised.shell("kubectl -n %s %s".formatted(cluster.namespace, arguments), "");
  }

  /** Runs a Redis command as the administrator, and returns the reply. */
  String ask(String... words) {
    var command =
        new ArrayList<>(
            List.of("redis-cli", "--user", "admin", "--pass", "a-1", "--no-auth-warning"));
    command.addAll(List.of(words));
    return cluster.exec(unit(), "redis", command.toArray(String[]::new)).strip();
  }

  /** Runs a shell script in the engine's container, and returns its output. */
  String run(String script) {
    return cluster.exec(unit(), "redis", "/bin/sh", "-c", script).strip();
  }
}
