package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/**
 * A namespace on a real API server. The system property or environment variable {@code
 * UPM_KUBECONFIG} names the kubeconfig. Without it, the tests that need one are skipped.
 */
public final class ApiServer implements AutoCloseable {
  private static boolean ensured;

  private final KubernetesClient client;
  private final String namespace = "topology-" + UUID.randomUUID().toString().substring(0, 8);

  private ApiServer(KubernetesClient client) {
    this.client = client;
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
  }

  /** Returns the path of the kubeconfig; empty if none is set. */
  static String kubeconfig() {
    return System.getProperty("UPM_KUBECONFIG", System.getenv().getOrDefault("UPM_KUBECONFIG", ""));
  }

  public static ApiServer open() throws IOException {
    String file = kubeconfig();
    Assumptions.assumeFalse(file.isEmpty(), "UPM_KUBECONFIG names no kubeconfig");
    Config config = Config.fromKubeconfig(Files.readString(Path.of(file)));
    // The webhook of an installed runtime would reject the toy Units, but it trusts this user.
    config.setImpersonateUsername("system:serviceaccount:upm-system:upm-runtime");
    config.setImpersonateGroups("system:masters");
    var server = new ApiServer(new KubernetesClientBuilder().withConfig(config).build());
    server.ensureKinds();
    return server;
  }

  /** Runs once per process, because the Unit CRD is too large to read for each test. */
  private void ensureKinds() throws IOException {
    synchronized (ApiServer.class) {
      if (!ensured) {
        ensureUnits();
        for (String kind : List.of("unitsets", "grpccalls", "failoverrecords")) {
          ensure(kind + ".upm.syntropycloud.io");
        }
        ensured = true;
      }
    }
  }

  @Override
  public void close() {
    client.namespaces().withName(namespace).delete();
    client.close();
  }

  public KubernetesClient client() {
    return client;
  }

  /** Name of the namespace, which is deleted at the end. */
  public String namespace() {
    return namespace;
  }

  void secret(String name, Map<String, String> values) {
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .withStringData(values)
                .build())
        .create();
  }

  /**
   * Creates a Unit and its Pod, which never runs. An installed runtime ignores the Unit, because it
   * has no plugin for its engine.
   */
  void unit(String name) {
    client
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha2
            kind: Unit
            metadata: {name: %s, namespace: %s}
            spec:
              template:
                metadata: {annotations: {kubectl.kubernetes.io/default-container: toy}}
                spec: {containers: [{name: toy, image: toy}]}
            """
                .formatted(name, namespace))
        .create();
    client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .addToLabels("unit-operator/unit.name", name)
                .endMetadata()
                .withNewSpec()
                .addToNodeSelector("upm.test/nowhere", "true")
                .withTerminationGracePeriodSeconds(0L)
                .addNewContainer()
                .withName("toy")
                .withImage("toy")
                .endContainer()
                .endSpec()
                .build())
        .create();
    phase(name, "Running");
  }

  void phase(String pod, String phase) {
    client
        .pods()
        .inNamespace(namespace)
        .withName(pod)
        .subresource("status")
        .patch("{\"status\":{\"phase\":\"%s\"}}".formatted(phase));
  }

  Map<String, String> podLabels(String name) {
    return client.pods().inNamespace(namespace).withName(name).require().getMetadata().getLabels();
  }

  List<String> events(String about) {
    return client.events().v1().events().inNamespace(namespace).list().getItems().stream()
        .filter(event -> about.equals(event.getRegarding().getName()))
        .map(event -> event.getReason() + ": " + event.getNote())
        .toList();
  }

  /**
   * Installs a minimal Unit CRD unless the cluster has one. Only the names of Units matter here.
   */
  private void ensureUnits() {
    var definitions = client.apiextensions().v1().customResourceDefinitions();
    String name = "units.upm.syntropycloud.io";
    if (definitions.withName(name).get() == null) {
      client
          .resource(
              """
              apiVersion: apiextensions.k8s.io/v1
              kind: CustomResourceDefinition
              metadata: {name: units.upm.syntropycloud.io}
              spec:
                group: upm.syntropycloud.io
                scope: Namespaced
                names: {kind: Unit, plural: units, singular: unit}
                versions:
                  - name: v1alpha2
                    served: true
                    storage: true
                    subresources: {status: {}}
                    schema:
                      openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
              """)
          .create();
    }
    awaitServed(name);
  }

  /** Installs a CRD from {@code crds/} unless the cluster has it. */
  void ensure(String name) throws IOException {
    if (client.apiextensions().v1().customResourceDefinitions().withName(name).get() == null) {
      try (var definition = Files.newInputStream(Path.of("..", "crds", name + ".yaml"))) {
        client.load(definition).create();
      }
    }
    awaitServed(name);
  }

  private void awaitServed(String name) {
    client
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName(name)
        .waitUntilCondition(
            crd ->
                crd.getStatus() != null
                    && crd.getStatus().getConditions() != null
                    && crd.getStatus().getConditions().stream()
                        .anyMatch(one ->
                            one.getType().equals("Established") && one.getStatus().equals("True")),
            30,
            TimeUnit.SECONDS);
  }
}
