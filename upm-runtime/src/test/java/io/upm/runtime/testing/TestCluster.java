package io.upm.runtime.testing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import io.upm.api.VersionSkewModule;
import io.upm.runtime.pki.CaFixture;
import io.upm.runtime.pki.CertificateAuthority;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/**
 * A namespace on a real API server. If {@code UPM_CONTROL_PLANE} is set, it uses that nodeless
 * control plane, or this process's own if several are listed, and fails if it is unavailable.
 * Otherwise it uses {@code UPM_KUBECONFIG}, and skips the test if that is unset or a runtime is
 * installed there. It ignores {@code KUBECONFIG}, so that nobody's own cluster is touched by
 * mistake.
 */
public final class TestCluster implements AutoCloseable {
  private static final List<String> CRDS =
      List.of(
          "units.upm.syntropycloud.io",
          "unitsets.upm.syntropycloud.io",
          "projects.upm.syntropycloud.io",
          "plugins.upm.syntropycloud.io",
          "grpccalls.upm.syntropycloud.io",
          "backups.upm.syntropycloud.io",
          "backupschedules.upm.syntropycloud.io",
          "backupstores.upm.syntropycloud.io",
          "databases.upm.syntropycloud.io",
          "databaseusers.upm.syntropycloud.io",
          "engines.upm.syntropycloud.io",
          "sharedpodtemplates.platform.upm.syntropycloud.io",
          "recoveries.platform.upm.syntropycloud.io",
          "upgrades.platform.upm.syntropycloud.io",
          "failoverrecords.upm.syntropycloud.io");

  private static final String OCCUPIED =
      "a runtime is at work in this cluster and would serve the test's objects too";

  static {
    // Reading a status, condition or object that doesn't exist yet throws. Keep waiting in that
    // case, as for a wrong value.
    Awaitility.ignoreExceptionsByDefault();
    // Each poll makes one or more requests, and most waits take about a second.
    Awaitility.setDefaultPollInterval(Duration.ofMillis(250));
  }

  /** Whether this process has installed the CRDs. It only ever uses one cluster. */
  private static boolean installed;

  private final KubernetesClient client;
  private final String namespace = "core-" + UUID.randomUUID().toString().substring(0, 8);
  private final CertificateAuthority authority = CaFixture.create(Clock.systemUTC());
  private final SimulatedKubelet kubelet;

  private TestCluster(KubernetesClient client) {
    this.client = client;
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    secret();
    kubelet = new SimulatedKubelet(client, namespace);
  }

  /** Opens a namespace, with the CRDs as they are in the sources. */
  public static TestCluster open() throws IOException {
    String ours = controlPlane();
    String file = kubeconfig();
    Assumptions.assumeFalse(
        file.isEmpty(),
        "neither UPM_CONTROL_PLANE nor UPM_KUBECONFIG names a kubeconfig of a cluster for tests");
    Config config = Config.fromKubeconfig(Files.readString(Path.of(file)));
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withKubernetesSerialization(VersionSkewModule.serialization())
            .build();
    boolean occupied = isRuntimeInstalled(client);
    if (ours.isEmpty()) {
      Assumptions.assumeFalse(occupied, OCCUPIED);
    } else if (occupied) {
      throw new IllegalStateException(OCCUPIED);
    }
    install(client);
    return new TestCluster(client);
  }

  /** Path of the kubeconfig of the cluster for tests; empty when there is none. */
  public static String kubeconfig() {
    String ours = controlPlane();
    return ours.isEmpty() ? setting("UPM_KUBECONFIG") : ours;
  }

  /** Returns the kubeconfig of this process's control plane; empty if none is configured. */
  static String controlPlane() {
    String all = setting("UPM_CONTROL_PLANE");
    return all.isEmpty() ? "" : OwnControlPlane.of(all.split(File.pathSeparator));
  }

  static String setting(String name) {
    return System.getProperty(name, System.getenv().getOrDefault(name, ""));
  }

  private static boolean isRuntimeInstalled(KubernetesClient client) {
    return client
        .apps()
        .deployments()
        .inAnyNamespace()
        .withField("metadata.name", "upm-runtime")
        .list()
        .getItems()
        .stream()
        .anyMatch(deployment -> deployment.getSpec().getReplicas() > 0);
  }

  /**
   * Installs the CRDs only once, because they are as large as all other objects of a test together.
   */
  private static synchronized void install(KubernetesClient client) throws IOException {
    if (!installed) {
      for (String crd : CRDS) {
        install(client, crd);
      }
      installed = true;
    }
  }

  private static void install(KubernetesClient client, String crd) throws IOException {
    CustomResourceDefinition definition =
        TestManifests.SERIALIZATION.unmarshal(
            Files.readString(ControlPlane.CHECKOUT.resolve("crds", crd + ".yaml")),
            CustomResourceDefinition.class);
    client
        .resource(definition)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("upm-up")
                .withForce(true)
                .build());
    client
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName(crd)
        .waitUntilCondition(
            live ->
                live.getStatus() != null
                    // The status exists before it has conditions.
                    && live.getStatus().getConditions() != null
                    && live.getStatus().getConditions().stream()
                        .anyMatch(one ->
                            one.getType().equals("Established") && one.getStatus().equals("True")),
            30,
            TimeUnit.SECONDS);
  }

  public KubernetesClient client() {
    return client;
  }

  public String namespace() {
    return namespace;
  }

  public CertificateAuthority ca() {
    return authority;
  }

  public SimulatedKubelet kubelet() {
    return kubelet;
  }

  /** Creates the Secret with the passwords. */
  public void secret() {
    secret("db-secret", "boss", "replication");
  }

  /** Creates a Secret with a value for each key. */
  public void secret(String name, String... keys) {
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .withStringData(
                    Stream.of(keys).collect(Collectors.toMap(key -> key, key -> "a " + key)))
                .build())
        .create();
  }

  /** Applies the set as a user does, with changes as in {@link TestManifests#set}. */
  public void apply(String name, String... changes) {
    apply(name, TestManifests.tree(TestManifests.SET, changes));
  }

  /** Applies this set, as a user does. */
  public void apply(String name, ObjectNode tree) {
    tree.withObjectProperty("metadata").put("name", name);
    // This affinity matches no node, so the Pods are never scheduled.
    tree.withObjectProperty("spec")
        .set(
            "nodeAffinityPreset",
            TestManifests.tree("{p: [{key: upm.test/nowhere, values: ['true']}]}").get("p"));
    applyTree(tree);
  }

  /** Applies a Unit that no UnitSet owns. */
  public void applyUnit(String name) {
    var tree =
        TestManifests.tree(
            """
            apiVersion: upm.syntropycloud.io/v1alpha2
            kind: Unit
            metadata: {name: solo}
            spec:
              template:
                spec:
                  nodeSelector: {upm.test/nowhere: 'true'}
                  containers:
                    - name: acme
                      image: acme:1.2.3
                      volumeMounts: [{name: data, mountPath: /DATA_MOUNT}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s-data}}]
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec:
                    accessModes: [ReadWriteOnce]
                    resources: {requests: {storage: 1Gi}}
            """
                .formatted(name));
    tree.withObjectProperty("metadata").put("name", name);
    applyTree(tree);
  }

  private void applyTree(ObjectNode tree) {
    var metadata = tree.withObjectProperty("metadata");
    metadata.put("namespace", namespace);
    metadata.remove("uid");
    metadata.remove("generation");
    client
        .resource(tree.toString())
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("user")
                .withForce(true)
                .build());
  }

  /** Returns the handle of a UnitSet, which may not exist. */
  public Resource<UnitSet> set(String name) {
    return client.resources(UnitSet.class).inNamespace(namespace).withName(name);
  }

  public <T extends HasMetadata> T get(Class<T> kind, String name) {
    return client.resources(kind).inNamespace(namespace).withName(name).require();
  }

  /** Deletes an object and returns when it is gone. */
  public void remove(Class<? extends HasMetadata> kind, String name) {
    var object = client.resources(kind).inNamespace(namespace).withName(name);
    object.delete();
    object.waitUntilCondition(java.util.Objects::isNull, 30, TimeUnit.SECONDS);
  }

  public <T extends HasMetadata> List<T> all(Class<T> kind) {
    return client.resources(kind).inNamespace(namespace).list().getItems();
  }

  @Override
  public void close() {
    kubelet.close();
    // Delete the UnitSets now, not with the namespace: the next test may list all UnitSets.
    client.resources(UnitSet.class).inNamespace(namespace).delete();
    client.namespaces().withName(namespace).delete();
    client.close();
  }
}
