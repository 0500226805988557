package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.host.plugin.PluginPhase;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.ToyZip;
import io.upm.spi.instance.Health;
import io.upm.testkit.DataSafety;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The topology loops with a toy plugin, toy databases and a real API server. */
@Timeout(180)
final class TopologyLoopsIT extends TopologyScene {
  @Test
  void setsUpReplicationAndLeadsClientsToIt() {
    units("demo-0", "demo-1", "demo-2");
    create("demo", "no", "demo-0", "demo-1", "demo-2");
    awaitReady("demo");

    JsonNode status = status("demo");
    assertThat(status.path("source").asText()).isEqualTo("demo-0");
    assertThat(status.path("epoch").asLong()).isEqualTo(1);
    assertThat(status.has("intent")).isFalse();
    assertThat(status.path("observedGeneration").asLong()).isEqualTo(1);
    assertThat(status.path("topology").path("demo-1").path("role").asText()).isEqualTo("Replica");
    assertThat(status.path("topology").path("demo-1").path("readonly").asBoolean()).isTrue();
    assertThat(status.path("topology").path("demo-0").path("status").asText()).isEqualTo("Healthy");
    assertThat(condition("demo", "TopologyReady")).isEqualTo("True SyncTopologySucceed");
    assertThat(condition("demo", "ResourceReady")).isEqualTo("True SyncResourceSucceed");
    assertThat(condition("demo", "Degraded")).isEqualTo("False AsExpected");

    assertThat(api.podLabels("demo-0"))
        .containsEntry(NAME, "demo")
        .containsEntry(READONLY, "false");
    assertThat(api.podLabels("demo-1")).containsEntry(NAME, "demo").containsEntry(READONLY, "true");
    assertThat(api.podLabels("demo-2")).containsEntry(READONLY, "true");
    Service writes = service("demo-readwrite");
    assertThat(writes.getSpec().getType()).isEqualTo("ClusterIP");
    assertThat(writes.getSpec().getSelector())
        .as("one Pod by name, so that another one takes its place in one change")
        .isEqualTo(Map.of(NAME, "demo", Names.LABEL_UNIT, "demo-0"));
    assertThat(writes.getSpec().getPorts().getFirst().getName()).isEqualTo("toy");
    assertThat(writes.getSpec().getPorts().getFirst().getPort()).isEqualTo(toys.port());
    assertThat(Owners.controls(object("demo").get(), writes)).isTrue();
    assertThat(service("demo-readonly").getSpec().getSelector()).containsEntry(READONLY, "true");
    assertThat(api.events("demo"))
        .anyMatch(event -> event.startsWith("Promote: demo-0"))
        .anyMatch(event -> event.startsWith("PromoteRemembered: demo-0 is to take writes"))
        .anyMatch(event -> event.startsWith("SyncTopologySucceed"));
    assertThat(toys.changes)
        .containsExactly("demo-0 WRITABLE", "demo-1 FOLLOW demo-0", "demo-2 FOLLOW demo-0");
  }

  @Test
  void aTopologyReadsTheReportOfOneThatItFollows() {
    units("demo-0", "demo-1", "proxy-0");
    create("proxy", "follow demo", "proxy-0");
    awaitProxySaying("there is no topology demo");

    create("demo", "no", "demo-0", "demo-1");
    awaitProxySaying("writes go to demo-0");

    edit("demo", spec("no", "demo-1", "demo-0"));
    awaitProxySaying("writes go to demo-1");

    object("demo").delete();
    awaitProxySaying("there is no topology demo");
  }

  private void awaitProxySaying(String message) {
    await()
        .untilAsserted(
            () -> assertThat(conditionMessage("proxy", "TopologyReady")).isEqualTo(message));
  }

  @Test
  void reportsStepsThatFollowEachOtherInOneWrite() {
    units("demo-0", "demo-1", "demo-2");
    var halfWay = new CopyOnWriteArrayList<String>();
    long began = System.nanoTime();
    var watcher =
        new Watcher<GenericKubernetesResource>() {
          @Override
          public void eventReceived(Action action, GenericKubernetesResource object) {
            JsonNode nodes = new TopologyResource(object).status().path("topology");
            if (nodes.path("demo-1").path("ready").asBoolean()
                != nodes.path("demo-2").path("ready").asBoolean()) {
              halfWay.add(nodes.toString());
            }
          }

          @Override
          public void onClose(WatcherException cause) {}
        };
    try (var watch =
        await()
            // The watch fails until the CRD exists.
            .ignoreExceptions()
            .until(() -> object("demo").watch(watcher), Objects::nonNull)) {
      create("demo", "no", "demo-0", "demo-1", "demo-2");
      awaitReady("demo");
    }
    // After 3 s without a status write, the loop writes before its next step.
    if (System.nanoTime() - began < Duration.ofSeconds(3).toNanos()) {
      assertThat(halfWay).as("between two steps").isEmpty();
    }
  }

  @Test
  void whoStandsByWatchesAndDoesNothing() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    loops.close();
    long reads = toys.position.get();

    loops = newLoops();
    loops.prepare();
    await()
        .untilAsserted(() -> assertThat(toys.position.get()).as("one look").isGreaterThan(reads));
    toys.changes.clear();
    toys.set("demo-0", false, "-");
    String version = object("demo").require().getMetadata().getResourceVersion();
    agents.say(new UnitKey(api.namespace(), "demo-0"), Health.down("gone"));
    await()
        .during(Duration.ofSeconds(2))
        .untilAsserted(() ->
            assertThat(object("demo").require().getMetadata().getResourceVersion())
                .isEqualTo(version));
    assertThat(toys.changes).isEmpty();

    loops.start();
    await().untilAsserted(() -> assertThat(toys.changes).containsExactly("demo-0 WRITABLE"));
    awaitReady("demo");
  }

  @Test
  void writesNothingWhenOnlyGaugesMove() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    var before = versions();
    long reads = toys.position.get();
    int events = api.events("demo").size();
    await()
        .during(Duration.ofSeconds(12))
        .atMost(Duration.ofSeconds(14))
        .untilAsserted(() -> assertThat(versions()).isEqualTo(before));
    assertThat(toys.position.get()).isGreaterThan(reads + 2);
    assertThat(api.events("demo")).hasSize(events);
  }

  @Test
  void onlyObservesWhileThereIsTheAnnotation() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    annotate("demo", "compose-operator/skip-reconcile", "true");
    await()
        .untilAsserted(
            () -> assertThat(condition("demo", "Paused")).isEqualTo("True SkipReconcile"));
    toys.changes.clear();
    toys.set("demo-0", false, "demo-1");
    toys.set("demo-1", true, "-");

    await()
        .untilAsserted(() -> assertThat(api.podLabels("demo-1")).containsEntry(READONLY, "false"));
    DataSafety.verify(
        "only one Pod is labelled as writable",
        () -> assertThat(api.podLabels("demo-0").get(READONLY)).isNotEqualTo("false"));
    await().untilAsserted(() -> assertThat(status("demo").path("ready").asBoolean()).isFalse());
    assertThat(toys.changes).isEmpty();
    assertThat(conditionMessage("demo", "Paused")).contains("the next step would be on demo-1");

    annotate("demo", "compose-operator/skip-reconcile", "false");
    awaitReady("demo");
    assertThat(toys.writable("demo-0")).isTrue();
    DataSafety.verify(
        "only the source is writable", () -> assertThat(toys.writable("demo-1")).isFalse());
    assertThat(api.podLabels("demo-0")).containsEntry(READONLY, "false");
  }

  @Test
  void runsAnActionOnceInANodesPodAndReportsItsProgress() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    annotate("demo", "compose-operator/skip-reconcile", "true");
    edit("demo", spec("rebuild", "demo-0", "demo-1"));
    await()
        .untilAsserted(() ->
            assertThat(conditionMessage("demo", "Paused"))
                .contains("the next step would be on demo-1"));
    assertThat(calls()).isEmpty();

    annotate("demo", "compose-operator/skip-reconcile", "false");
    await().untilAsserted(() -> assertThat(calls()).hasSize(1));
    GrpcCall call = calls().getFirst();
    assertThat(call.getMetadata().getName()).startsWith("demo-1-rebuild-1-");
    assertThat(Owners.controls(object("demo").require(), call)).isTrue();
    assertThat(call.getSpec().targetUnit()).isEqualTo("demo-1");
    assertThat(call.getSpec().type()).isEqualTo("toy");
    assertThat(call.getSpec().stopsEngine()).isTrue();
    assertThat(call.getSpec().parameterTree()).hasToString("{\"donor\":\"demo-0\"}");
    await()
        .untilAsserted(() ->
            assertThat(status("demo").path("waitingFor").path("predicate").asText())
                .startsWith("fill of demo-1 has finished (GrpcCall demo-1-rebuild-1-"));
    api.client().resource(call).delete();
    await()
        .untilAsserted(() ->
            assertThat(calls())
                .hasSize(1)
                .noneMatch(one -> one.getMetadata().getUid().equals(call.getMetadata().getUid())));
  }

  private List<GrpcCall> calls() {
    return api.client().resources(GrpcCall.class).inNamespace(api.namespace()).list().getItems();
  }

  @Test
  void aFaultOfThePluginStaysWithItsObject() {
    units("demo-0", "other-0");
    create("demo", "error", "demo-0");
    await()
        .untilAsserted(
            () -> assertThat(condition("demo", "Degraded")).isEqualTo("True PluginFault"));
    assertThat(conditionMessage("demo", "Degraded"))
        .contains("toy@1.0.0")
        .contains("StackOverflowError");
    create("other", "no", "other-0");
    awaitReady("other");
    edit("demo", spec("no", "demo-0"));
    awaitReady("demo");
    assertThat(condition("demo", "Degraded")).isEqualTo("False AsExpected");
  }

  @Test
  void aDecisionThatIsRepeatedForEverDoesNotSpin() {
    units("demo-0");
    create("demo", "spin", "demo-0");
    await().untilAsserted(() -> assertThat(toys.changes).hasSizeGreaterThanOrEqualTo(3));
    await()
        .during(Duration.ofSeconds(6))
        .atMost(Duration.ofSeconds(8))
        .untilAsserted(() -> assertThat(toys.changes).hasSizeLessThan(8));
  }

  @Test
  void whatIsWrongIsReportedInOneMessageAndHeals() {
    units("demo-0");
    create("demo", "no", "demo-0", "demo-0");
    await()
        .untilAsserted(
            () -> assertThat(condition("demo", "TopologyReady")).isEqualTo("False InvalidSpec"));
    assertThat(status("demo").path("message").asText())
        .contains("spec.replica: \"demo-0\" is not allowed");
    api.client().secrets().inNamespace(api.namespace()).withName("toy-secret").delete();
    edit("demo", spec("no", "demo-0"));
    await()
        .untilAsserted(
            () -> assertThat(condition("demo", "TopologyReady")).isEqualTo("False InvalidInput"));
    assertThat(status("demo").path("message").asText())
        .isEqualTo("Secret %s/toy-secret is missing".formatted(api.namespace()));
    api.secret("toy-secret", Map.of("other", "x"));
    await()
        .untilAsserted(() ->
            assertThat(status("demo").path("message").asText()).contains("has no key \"root\""));
    api.client().secrets().inNamespace(api.namespace()).withName("toy-secret").delete();
    api.secret("toy-secret", Map.of("root", "pässword"));
    awaitReady("demo");
    assertThat(loops.check("ToyReplication", Map.of("secret", "x")).orElseThrow())
        .anyMatch(problem -> problem.field().equals("spec.source"));
    assertThat(loops.check("NoSuchKind", Map.of())).isEmpty();
  }

  @Test
  void goesOnFromWhatIsRememberedWhenItIsStartedAgain() {
    units("demo-0", "demo-1");
    toys.refuse("WRITABLE");
    create("demo", "no", "demo-0", "demo-1");
    await()
        .untilAsserted(() ->
            assertThat(status("demo").path("intent").path("kind").asText()).isEqualTo("promote"));
    await()
        .untilAsserted(() ->
            assertThat(condition("demo", "TopologyReady")).isEqualTo("False SyncTopologyFailed"));
    String version = object("demo").require().getMetadata().getResourceVersion();
    await()
        .during(Duration.ofSeconds(5))
        .untilAsserted(() ->
            assertThat(object("demo").require().getMetadata().getResourceVersion())
                .isEqualTo(version));
    assertThat(status("demo").path("message").asText()).contains("WRITABLE is refused");
    assertThat(status("demo").path("topology").path("demo-1").path("role").asText())
        .isEqualTo("Replica");
    assertThat(api.events("demo").stream().filter(event -> event.startsWith("PromoteFailed")))
        .hasSize(1);
    String definition = definition().getMetadata().getResourceVersion();
    String began = status("demo").path("intent").path("began").asText();
    loops.close();
    long reads = toys.position.get();
    toys.allow("WRITABLE");
    await()
        .during(Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(toys.position.get()).isEqualTo(reads));
    assertThat(status("demo").path("intent").path("began").asText()).isEqualTo(began);

    loops = newLoops();
    loops.start();
    awaitReady("demo");
    assertThat(definition().getMetadata().getResourceVersion()).isEqualTo(definition);
    assertThat(status("demo").path("epoch").asLong()).isEqualTo(1);
    assertThat(api.events("demo").stream().filter(event -> event.startsWith("PromoteRemembered")))
        .hasSize(1);
  }

  @Test
  void anotherVersionOfThePluginTakesOver() throws Exception {
    units("demo-0");
    create("demo", "error", "demo-0");
    await()
        .untilAsserted(
            () -> assertThat(conditionMessage("demo", "Degraded")).contains("toy@1.0.0"));
    new ToyZip("toy", "1.1.0").write(temporary.resolve("plugins/toy-1.1.zip"));
    var before = plugins.engines().getFirst().loaded();
    plugins.rescan();
    await()
        .untilAsserted(
            () -> assertThat(conditionMessage("demo", "Degraded")).contains("toy@1.1.0"));
    await()
        .atMost(Duration.ofSeconds(40))
        .untilAsserted(() -> assertThat(before.phase()).isEqualTo(PluginPhase.RECLAIMED));
  }

  private CustomResourceDefinition definition() {
    return api.client()
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName(DEFINITION)
        .require();
  }

  private List<String> versions() {
    Stream<? extends HasMetadata> all =
        Stream.of(
                List.of(object("demo").require()),
                api.client().services().inNamespace(api.namespace()).list().getItems(),
                api.client().pods().inNamespace(api.namespace()).list().getItems())
            .flatMap(List::stream);
    return all.map(
            one -> one.getMetadata().getName() + "@" + one.getMetadata().getResourceVersion())
        .toList();
  }
}
