package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.cli.ToolRun;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.testing.TestCluster;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The runtime and the tool with objects that were stored while the webhook was unavailable. */
class ObjectLimitsIT extends WithControllers {
  private static final String DEEP = "{\"a\":".repeat(1100) + "1" + "}".repeat(1100);

  @Test
  void anUnreadableCallStopsNeitherAWatchNorAList() {
    createCall("deep", DEEP);
    createCall("wide", "{\"%s\": 1}".formatted("k".repeat(60_000)));
    awaitReport("GrpcCall", "deep");
    awaitReport("GrpcCall", "wide");
    assertThat(scene.runtime().informerFailure().toCompletableFuture()).isNotDone();

    scene.restart();
    scene.cluster().apply("db", "spec/units=1");
    scene.awaitReady("db", 1);

    ToolRun listed = upm("get", "grpccalls", "-o", "yaml").expect(0);
    assertThat(listed.out()).contains("\"deep\"", "\"wide\"");
    assertThat(listed.err()).contains(cause("GrpcCall", "deep"), cause("GrpcCall", "wide"));
    assertThat(upm("status", "db").out()).contains("1 of 1 units ready");

    scene.cluster().remove(GrpcCall.class, "deep");
    scene.cluster().remove(GrpcCall.class, "wide");
    await().atMost(SOON).until(() -> scene.names(GrpcCall.class).isEmpty());
  }

  @Test
  void anUnreadableSetWithAFinalizerCanBeDeleted() {
    TestCluster cluster = scene.cluster();
    cluster.apply("db", "spec/units=1", "spec/deletionProtection=true");
    scene.awaitReady("db", 1);
    assertThat(cluster.get(UnitSet.class, "db").getFinalizers()).contains(Names.FINALIZER_DELETION);

    cluster
        .set("db")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"deletionProtection\": false, \"parameters\": %s}}".formatted(DEEP));
    awaitReport("UnitSet", "db");
    assertThat(upm("status", "db", "-o", "wide").out()).contains(cause("UnitSet", "db"));

    cluster.set("db").delete();
    await().atMost(SOON).until(() -> scene.names(UnitSet.class).isEmpty());
  }

  @Test
  void aSetThatItsUnitsCannotHoldKeepsThemAndHealsWhenItShrinks() {
    TestCluster cluster = scene.cluster();
    cluster.apply("db", "spec/units=1");
    scene.awaitReady("db", 1);

    cluster.apply(
        "db", "spec/units=1", "spec/env/+={name: NOTE, value: %s}".formatted("x".repeat(500_000)));

    await().atMost(SOON).until(() -> upm("status", "db").out().contains("at most 64 KiB"));
    assertThat(scene.names(Unit.class)).containsExactly("db-0");
    cluster.apply("db", "spec/units=2");
    scene.awaitReady("db", 2);
  }

  @Test
  void objectsBeyondTheFirstPageOfAListAreReconciledAfterARestart() {
    for (int number = 0; number <= Informers.PAGE_SIZE; number++) {
      createCall("deep-" + number, DEEP);
    }
    createCall("large", "{\"a\": \"%s\"}".formatted("x".repeat(1_000_000)));
    createCall("many", "{\"a\": [%s{}]}".formatted("{},".repeat(300_000)));
    awaitReport("GrpcCall", "many");
    scene
        .cluster()
        .all(Event.class)
        .forEach(event -> scene.cluster().client().resource(event).delete());

    scene.restart();

    awaitReport("GrpcCall", "large");
    awaitReport("GrpcCall", "many");
    scene.names(GrpcCall.class).forEach(name -> scene.cluster().remove(GrpcCall.class, name));
    await().atMost(SOON).until(() -> scene.names(GrpcCall.class).isEmpty());
  }

  private void createCall(String name, String parameters) {
    scene
        .cluster()
        .client()
        .raw(
            "/apis/upm.syntropycloud.io/v1alpha1/namespaces/%s/grpccalls"
                .formatted(scene.cluster().namespace()),
            "POST",
            """
            {"apiVersion": "upm.syntropycloud.io/v1alpha1", "kind": "GrpcCall", "metadata": {"name": "%s"},
             "spec": {"targetUnit": "db-0", "type": "acme", "action": "backup", "parameters": %s}}
            """
                .formatted(name, parameters));
  }

  private void awaitReport(String kind, String name) {
    await()
        .atMost(SOON)
        .until(() ->
            scene.cluster().all(Event.class).stream()
                .anyMatch(event -> event.getNote().contains(cause(kind, name))));
  }

  private String cause(String kind, String name) {
    return "%s %s/%s can't be read".formatted(kind, scene.cluster().namespace(), name);
  }

  private ToolRun upm(String... arguments) {
    return ToolRun.of(
        Stream.concat(
                Stream.of(arguments),
                Stream.of(
                    "-n", scene.cluster().namespace(), "--kubeconfig", TestCluster.kubeconfig()))
            .toArray(String[]::new));
  }
}
