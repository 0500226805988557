package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.upm.api.Names;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.topology.catalog.ServiceOptions;
import io.upm.runtime.topology.routing.HostAddresses;
import io.upm.runtime.topology.routing.RoutePlan;
import io.upm.runtime.topology.routing.Routes;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.runtime.topology.routing.WriteGate.Promotion;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.testkit.DataSafety;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how clients are routed to the nodes of a topology. */
@Timeout(180)
final class TopologyRoutesIT extends TopologyScene {
  @Test
  void leadsToNodesOutsideTheCluster() throws Exception {
    create("far", "no", "db-a", "db-b", "db-c");
    awaitReady("far");
    EndpointSlice writes = slices("far-readwrite").getFirst();
    assertThat(writes.getEndpoints().getFirst().getAddresses())
        .containsExactly(ToyCluster.address());
    assertThat(writes.getPorts().getFirst().getName()).isEqualTo("toy");
    assertThat(writes.getMetadata().getAnnotations().get(TopologyServices.ANNOTATION_NODES))
        .isEqualTo("db-a=" + ToyCluster.address());
    assertThat(slices("far-readonly").getFirst().getMetadata().getAnnotations())
        .hasEntrySatisfying(
            TopologyServices.ANNOTATION_NODES,
            nodes -> assertThat(nodes).contains("db-b=", "db-c="));
    var before = slices("far-readonly").getFirst().getMetadata().getResourceVersion();

    toys.down("db-a");
    await()
        .untilAsserted(
            () -> assertThat(node("far", "db-a").path("status").asText()).isEqualTo("Unknown"));
    assertThat(slices("far-readwrite")).hasSize(1);
    assertThat(condition("far", "TopologyReady")).isEqualTo("False SyncTopologyWaiting");
    assertThat(status("far").path("waitingFor").path("predicate").asText())
        .contains("db-a answers");
    toys.up("db-a");
    awaitReady("far");
    assertThat(slices("far-readonly").getFirst().getMetadata().getResourceVersion())
        .isEqualTo(before);

    toys.down("db-c");
    await()
        .untilAsserted(() ->
            assertThat(slices("far-readonly").getFirst().getMetadata().getAnnotations())
                .containsEntry(TopologyServices.ANNOTATION_NODES, "db-b=" + ToyCluster.address()));
    toys.up("db-c");

    edit("far", spec("no", "db-a"));
    await().untilAsserted(() -> assertThat(slices("far-readonly")).isEmpty());
    await()
        .untilAsserted(() ->
            assertThat(
                    api.client()
                        .services()
                        .inNamespace(api.namespace())
                        .withName("far-readonly")
                        .get())
                .isNull());
    assertThat(slices("far-readwrite")).hasSize(1);
  }

  @Test
  void writesLeadToWhoTookThemLastUntilAnotherOneDoes() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    var seen = new CopyOnWriteArrayList<Map<String, String>>();
    try (var watch =
        api.client()
            .services()
            .inNamespace(api.namespace())
            .withName("demo-readwrite")
            .watch(
                new Watcher<>() {
                  @Override
                  public void eventReceived(Action action, Service service) {
                    seen.add(service.getSpec().getSelector());
                  }

                  @Override
                  public void onClose(WatcherException cause) {}
                })) {
      assertThat(service("demo-readwrite").getSpec().getPublishNotReadyAddresses())
          .as("its closed port answers at once")
          .isTrue();
      toys.refuse("WRITABLE");
      toys.set("demo-0", false, "-");
      await()
          .untilAsserted(() ->
              assertThat(condition("demo", "TopologyReady")).isEqualTo("False SyncTopologyFailed"));
      assertThat(api.podLabels("demo-0")).containsEntry(NAME, "demo");

      toys.allow("WRITABLE");
      awaitReady("demo");
      edit("demo", spec("no", "demo-1", "demo-0"));
      awaitReady("demo");
      await().untilAsserted(() -> assertThat(seen).contains(writesTo("demo-1")));
    }
    DataSafety.verify(
        "the read-write Service selects one Pod at a time",
        () ->
            assertThat(seen.stream().distinct())
                .as("no change but from one to the other")
                .containsExactly(writesTo("demo-0"), writesTo("demo-1")));
  }

  @Test
  void writesAreRoutedToASuccessorOnlyOnceItIsWritable() throws Exception {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    loops.close();
    try (var caches =
        new ClusterCaches(api.client(), new ClusterCaches.Listener(unit -> {}, child -> {}))) {
      caches.start();
      var labels = new RoutePlan.Labels("compose-operator/toy-replication", "demo");
      var router = new ServiceRouter(api.client(), caches, HostAddresses.system());
      var request =
          new ServiceRouter.Request(
              new TopologyServices(
                  object("demo").require(), labels, List.of(new Port("toy", toys.port(), true))),
              List.of(
                  new Endpoint("demo-0", "127.0.0.1", toys.port()),
                  new Endpoint("demo-1", "127.0.0.1", toys.port())),
              Set.of("demo-0", "demo-1"),
              new Routes(
                  Map.of("demo-1", Route.READONLY), Set.of("demo-0"), false, Optional.of("demo-1")),
              Memory.EMPTY.withSource("demo-1"),
              new ServiceOptions("ClusterIP", true, /* enabled= */ true, /* standby= */ false),
              List.of("demo"),
              true);

      assertThat(router.updateRouting(request)).isEmpty();
      assertThat(service("demo-readwrite").getSpec().getSelector()).isEqualTo(writesTo("demo-0"));

      assertThat(router.updateRouting(request, Promotion.DELAYED)).isEmpty();
      Map<String, String> selector = service("demo-readwrite").getSpec().getSelector();
      assertThat(List.of("demo-0", "demo-1"))
          .noneMatch(pod -> api.podLabels(pod).entrySet().containsAll(selector.entrySet()));

      assertThat(router.updateRouting(request, Promotion.DONE)).isEmpty();
    }
    assertThat(service("demo-readwrite").getSpec().getSelector()).isEqualTo(writesTo("demo-1"));
    assertThat(api.podLabels("demo-0")).containsEntry(READONLY, "false");
    assertThat(api.podLabels("demo-1")).containsEntry(READONLY, "true");
  }

  private static Map<String, String> writesTo(String unit) {
    return Map.of(NAME, "demo", Names.LABEL_UNIT, unit);
  }

  @Test
  void leavesWhatBelongsToOthersAlone() {
    units("demo-0");
    api.client()
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withName("demo-readwrite")
                .withNamespace(api.namespace())
                .endMetadata()
                .withNewSpec()
                .addToSelector("app", "mine")
                .addNewPort()
                .withPort(1)
                .endPort()
                .endSpec()
                .build())
        .create();
    create("demo", "no", "demo-0");
    await()
        .untilAsserted(() ->
            assertThat(condition("demo", "ResourceReady")).isEqualTo("False SyncResourceFailed"));
    assertThat(conditionMessage("demo", "ResourceReady")).contains("Service \"demo-readwrite\"");
    assertThat(status("demo").path("ready").asBoolean()).isFalse();
    assertThat(service("demo-readwrite").getSpec().getSelector()).isEqualTo(Map.of("app", "mine"));
    api.client().resource(service("demo-readwrite")).delete();
    awaitReady("demo");
  }

  @Test
  void repairsWhatOthersChanged() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    api.client()
        .pods()
        .inNamespace(api.namespace())
        .withName("demo-1")
        .edit(
            pod -> pod.edit().editMetadata().addToLabels(READONLY, "false").endMetadata().build());
    await()
        .untilAsserted(() -> assertThat(api.podLabels("demo-1")).containsEntry(READONLY, "true"));
    api.client().resource(service("demo-readwrite")).delete();
    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(service("demo-readwrite")).isNotNull());
  }

  @Test
  void anUnreachableNodeKeepsItsRouteUntilAnotherTakesWrites() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    toys.down("demo-0");
    toys.down("demo-1");
    agents.say(new UnitKey(api.namespace(), "demo-0"), Health.down("gone"));
    await()
        .untilAsserted(
            () -> assertThat(node("demo", "demo-0").path("status").asText()).isEqualTo("Unknown"));
    assertThat(api.podLabels("demo-0")).containsEntry(READONLY, "false");
    assertThat(api.podLabels("demo-1")).containsEntry(READONLY, "true");
    annotate("demo", "compose-operator/skip.reconcile", "true");
    toys.set("demo-1", true, "-");
    toys.up("demo-1");
    await()
        .untilAsserted(() -> assertThat(api.podLabels("demo-1")).containsEntry(READONLY, "false"));
    DataSafety.verify(
        "only one Pod is labelled as writable",
        () -> assertThat(api.podLabels("demo-0")).doesNotContainKey(READONLY));
  }

  @Test
  void aDeletedTopologyLeavesNothing() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    object("demo").delete();
    await()
        .untilAsserted(
            () -> assertThat(api.podLabels("demo-0")).doesNotContainKeys(NAME, READONLY));
    await()
        .untilAsserted(() ->
            assertThat(api.client().services().inNamespace(api.namespace()).list().getItems())
                .isEmpty());
  }

  private List<EndpointSlice> slices(String service) {
    return api.client()
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace(api.namespace())
        .withLabel("kubernetes.io/service-name", service)
        .withLabel(TopologyServices.LABEL_SLICE, TopologyServices.SLICES_MANAGED_BY)
        .list()
        .getItems();
  }
}
