package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.TestManifests;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.EvictionReview;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.SetView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests requests to evict a unit's Pod, made as {@code kubectl drain} makes them. */
@Timeout(180)
final class EvictionsIT extends TopologyScene {
  private static final String ALLOWED = "";

  /** A Pod name that is used to probe whether the API server calls the webhook yet. */
  private static final String NOBODY = "nobody";

  private static final String ASKED = "the webhook was asked";

  private static final List<String> UNITS = List.of("demo-0", "demo-1", "demo-2");

  private EvictionWebhook webhook;
  private KubernetesClient once;
  private Duration ahead = Duration.ZERO;

  @BeforeEach
  void answerForEvictions() {
    var evictions =
        new Evictions(
            api.client(),
            new TopologyCatalog(plugins, InstantSource.system()),
            new Events(api.client(), "eviction", "test"),
            () -> Instant.now().plus(ahead));
    webhook =
        new EvictionWebhook(
            api,
            (namespace, pod, dryRun) ->
                pod.equals(NOBODY)
                    ? new EvictionReview.Answer(Optional.of(ASKED), Optional.empty())
                    : evictions.review(namespace, pod, dryRun));
    // This client doesn't retry. A default client would retry a refused eviction by itself.
    once =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(api.client().getConfiguration())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build();
    await().until(() -> evict(NOBODY).contains(ASKED));
    units(UNITS.toArray(String[]::new));
    UNITS.forEach(this::serve);
  }

  @AfterEach
  void answerNoMore() {
    if (webhook != null) {
      api.client().nodes().withName(api.namespace()).delete();
      webhook.close();
      once.close();
    }
  }

  @Test
  void anotherUnitTakesTheWritesBeforeTheOneThatTakesThemIsEvicted() {
    own();
    awaitSource("demo-0");

    assertThat(evict("demo-0")).contains("429", "switching over to demo-1 first");
    await().until(() -> evict("demo-0").equals(ALLOWED));

    assertThat(status("demo").path("source").asText()).isEqualTo("demo-1");
    assertThat(toys.writable("demo-1")).isTrue();
    assertThat(api.events("demo")).anyMatch(event -> event.startsWith("EvictionPutOff: "));
  }

  @Test
  void othersAreEvictedAtOnce() {
    own();
    awaitSource("demo-0");

    assertThat(evict("demo-2")).isEqualTo(ALLOWED);

    assertThat(preferred()).isEqualTo("demo-0");
  }

  @Test
  void goesOnAfterAMinuteWhereNobodyTakesOver() {
    own();
    awaitSource("demo-0");
    annotate("demo", "compose-operator/skip-reconcile", "true");

    assertThat(evict("demo-0")).contains("429", "compose-operator/skip-reconcile");
    assertThat(pod("demo-0").require().getMetadata().getAnnotations())
        .containsKey(Names.ANNOTATION_EVICTION);
    ahead = DecideEviction.MAX_DELAY;

    assertThat(evict("demo-0")).isEqualTo(ALLOWED);
  }

  @Test
  void holdsNothingUpOnANodeThatIsNotCordoned() {
    own();
    awaitSource("demo-0");
    annotate("demo", "compose-operator/skip-reconcile", "true");
    Resource<Node> node = nodeOf("demo-0");

    cordon(node, true);
    assertThat(evict("demo-0")).contains("429", "demo-0 is the primary");
    cordon(node, false);

    assertThat(evict("demo-0")).isEqualTo(ALLOWED);
  }

  @Test
  void handsNothingOverForWhatABudgetRefuses() {
    own();
    awaitSource("demo-0");
    api.client()
        .resource(
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: mine, namespace: %s}
            spec: {minAvailable: 3, selector: {matchLabels: {unit-operator/unitset.name: demo}}}
            """
                .formatted(api.namespace()))
        .create();
    var budget =
        api.client()
            .policy()
            .v1()
            .podDisruptionBudget()
            .inNamespace(api.namespace())
            .withName("mine");
    await().ignoreExceptions().until(() -> budget.get().getStatus().getCurrentHealthy() == 3);

    assertThat(evict("demo-0")).contains("429", "disruption budget");

    assertThat(preferred()).isEqualTo("demo-0");
  }

  @Test
  void keepsThePodOfAVolumeWhosePvcIsBeingDeleted() {
    var claims = api.client().persistentVolumeClaims().inNamespace(api.namespace());
    api.client()
        .resource(
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: lone-0-data, namespace: %s, finalizers: [upm.test/held]}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """
                .formatted(api.namespace()))
        .create();
    api.client()
        .resource(
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: lone-0, namespace: %s, labels: {unit-operator/unit.name: lone-0}}
            spec:
              nodeSelector: {upm.test/nowhere: "true"}
              containers: [{name: toy, image: toy}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: lone-0-data}}]
            """
                .formatted(api.namespace()))
        .create();

    claims.withName("lone-0-data").delete();
    assertThat(evict("lone-0"))
        .contains("429", "lone-0-data is being deleted", "upm status lone-0");

    change(() ->
        claims
            .withName("lone-0-data")
            .edit(claim -> {
              claim.getMetadata().setFinalizers(List.of());
              return claim;
            }));
  }

  @Test
  void leavesATopologyAloneThatSomebodyMade() {
    create("demo", "no", UNITS.toArray(String[]::new));
    awaitSource("demo-0");

    assertThat(evict("demo-0")).isEqualTo(ALLOWED);

    assertThat(preferred()).isEqualTo("demo-0");
  }

  /** Lets the runtime create the topology object of a UnitSet. */
  private void own() {
    var set =
        TestManifests.tree(
            TestManifests.SET,
            "metadata={name: demo, namespace: %s}".formatted(api.namespace()),
            "spec/type=toy");
    var owner = Owners.controller(api.client().resource(set.toString()).create());
    var view =
        new SetView(
            "demo",
            "pair",
            UNITS.stream().map(unit -> new Endpoint(unit, "127.0.0.1", toys.port())).toList(),
            "toy-secret",
            Map.of(),
            "ClusterIP");
    await()
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(
                    loops
                        .objects()
                        .applyOwned("toy", api.namespace(), view, Optional.empty(), owner))
                .isEmpty());
  }

  /** Creates a node without a kubelet, and binds the unit's Pod to it. */
  private Resource<Node> nodeOf(String unit) {
    Resource<Node> node = api.client().nodes().withName(api.namespace());
    api.client()
        .resource(
            new NodeBuilder().withNewMetadata().withName(api.namespace()).endMetadata().build())
        .create();
    change(() ->
        node.editStatus(live ->
            new NodeBuilder(live)
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build()));
    api.client()
        .bindings()
        .inNamespace(api.namespace())
        .resource(
            new BindingBuilder()
                .withNewMetadata()
                .withName(unit)
                .endMetadata()
                .withNewTarget()
                .withKind("Node")
                .withName(api.namespace())
                .endTarget()
                .build())
        .create();
    return node;
  }

  /** Retries conflicts, because Kubernetes' controllers also update new nodes and PVCs. */
  private static <T> void change(Callable<T> edit) {
    await()
        .ignoreExceptionsInstanceOf(KubernetesClientException.class)
        .until(edit, Objects::nonNull);
  }

  /** Cordons or uncordons the node, and waits until Kubernetes has added or removed the taint. */
  private static void cordon(Resource<Node> node, boolean unschedulable) {
    change(() ->
        node.edit(live ->
            new NodeBuilder(live).editSpec().withUnschedulable(unschedulable).endSpec().build()));
    await().until(() -> node.require().getSpec().getTaints().isEmpty() != unschedulable);
  }

  private void awaitSource(String unit) {
    awaitReady("demo");
    await()
        .untilAsserted(() -> {
          assertThat(status("demo").path("source").asText()).isEqualTo(unit);
          assertThat(api.podLabels(unit)).containsEntry(READONLY, "false");
        });
  }

  private String preferred() {
    return new PrimaryPreference(new TopologyResource(object("demo").require()).spec(), 0)
        .preferredNode()
        .orElseThrow();
  }

  /** Labels the Pod as a member of the set, and marks it as ready. */
  private void serve(String unit) {
    pod(unit)
        .edit(pod ->
            new PodBuilder(pod)
                .editMetadata()
                .addToLabels(Names.LABEL_SET, "demo")
                .endMetadata()
                .build());
    pod(unit)
        .editStatus(pod ->
            new PodBuilder(pod)
                .editStatus()
                .withPhase("Running")
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
  }

  private PodResource pod(String unit) {
    return api.client().pods().inNamespace(api.namespace()).withName(unit);
  }

  /** Returns the code and message of the refusal; empty if the Pod is evicted. */
  private String evict(String unit) {
    Map<String, Object> eviction =
        Map.of(
            "apiVersion",
            "policy/v1",
            "kind",
            "Eviction",
            "metadata",
            Map.of("name", unit, "namespace", api.namespace()));
    try {
      once.raw(
          "/api/v1/namespaces/%s/pods/%s/eviction".formatted(api.namespace(), unit),
          "POST",
          eviction);
      return ALLOWED;
    } catch (KubernetesClientException e) {
      return e.getCode() + " " + e.getMessage();
    }
  }
}
