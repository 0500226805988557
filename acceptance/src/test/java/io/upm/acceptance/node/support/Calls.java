package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

/** Runs an engine's actions on units by creating GrpcCalls. */
public record Calls(Cluster cluster, String engine) {
  /** Creates a GrpcCall. The parameters are a YAML flow mapping without its braces. */
  public void make(String name, String unit, String action, String parameters) {
    apply(name, unit, "action: %s, parameters: {%s}".formatted(action, parameters));
  }

  /** Like {@link #make}, but with a Secret. Returns the GrpcCall once it has finished. */
  public GenericKubernetesResource run(
      String name, String unit, String action, String secret, String parameters) {
    ask(name, unit, action, secret, parameters);
    return awaitEnd(name);
  }

  /** Like {@link #make}, but with a Secret. Returns once the call is running. */
  public void begin(String name, String unit, String action, String secret, String parameters) {
    ask(name, unit, action, secret, parameters);
    cluster.await(
        name + " runs", () -> "Running".equals(Cluster.at(find(name), "status", "phase")));
  }

  public GenericKubernetesResource find(String name) {
    return cluster.find("GrpcCall", name).orElseThrow();
  }

  private void ask(String name, String unit, String action, String secret, String parameters) {
    apply(
        name,
        unit,
        "action: %s, secretRef: {name: %s}, parameters: {%s}"
            .formatted(action, secret, parameters));
  }

  private void apply(String name, String unit, String more) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: GrpcCall
        metadata: {name: %s}
        spec: {targetUnit: %s, type: %s, %s}
        """
            .formatted(name, unit, engine, more));
  }

  public GenericKubernetesResource awaitEnd(String name) {
    cluster.await(
        "end of " + name,
        () ->
            cluster
                .find("GrpcCall", name)
                .map(call -> Cluster.at(call, "status", "completionTime"))
                .isPresent());
    return find(name);
  }
}
