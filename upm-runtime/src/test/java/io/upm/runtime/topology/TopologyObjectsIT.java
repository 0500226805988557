package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ServiceSpec;
import io.upm.api.TestManifests;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.runtime.testing.NewerCrd;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.SetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How topology objects and their status are written. */
@Timeout(180)
final class TopologyObjectsIT extends TopologyScene {
  @Test
  void aStandbysRefusedPromotionIsWithdrawn() {
    units("demo-0");
    create("demo", "no", "demo-0");
    awaitReady("demo");
    loops.close();
    object("demo")
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"facts\":{\"standby.role\":\"standby\"}}}");
    annotate("demo", Names.ANNOTATION_PROMOTE_STANDBY, "0");
    var reply = new StandbyReply.Draft();
    reply.role = StandbyReply.Role.FOLLOWING;
    reply.promotion = StandbyReply.Promotion.REQUESTED;
    agents.controlReply = StandbyCodec.encodeReply(reply.build());
    loops = newLoops();
    loops.start();
    await().until(() -> condition("demo", "Standby").equals("True PromotionPending"));
    assertThat(object("demo").require().getMetadata().getAnnotations())
        .containsKey(Names.ANNOTATION_PROMOTE_STANDBY);

    reply.isPromotionRefused = true;
    agents.controlReply = StandbyCodec.encodeReply(reply.build());
    await()
        .untilAsserted(() ->
            assertThat(object("demo").require().getMetadata().getAnnotations())
                .doesNotContainKey(Names.ANNOTATION_PROMOTE_STANDBY));
  }

  @Test
  void statusIsOnlyWrittenInTheStateThatWasObserved() throws Exception {
    units("demo-0");
    create("demo", "no", "demo-0");
    awaitReady("demo");
    loops.close();
    var cached = new TopologyResource(object("demo").require());
    var writer =
        new TopologyStatusWriter(
            api.client()
                .genericKubernetesResources("upm.syntropycloud.io/v1alpha1", "ToyReplication"),
            cached.key(),
            () -> Optional.of(cached));
    TopologyResource looked = writer.current().orElseThrow();
    var next = ((ObjectNode) looked.status().deepCopy()).put("epoch", 7);
    annotate("demo", "somebody", "else");
    assertThatThrownBy(() -> writer.write(looked, next))
        .isInstanceOf(TopologyStatusWriter.StatusConflictException.class);
    assertThat(status("demo").path("epoch").asLong()).isEqualTo(1);

    TopologyResource again = writer.current().orElseThrow();
    assertThat(writer.write(again, next)).isTrue();
    assertThat(status("demo").path("epoch").asLong()).isEqualTo(7);
    assertThat(writer.isOwnWrite(writer.current().orElseThrow())).isTrue();
    assertThat(writer.write(writer.current().orElseThrow(), next)).isFalse();
    var unknown = next.deepCopy().put("notInTheSchema", "x");
    assertThat(writer.write(writer.current().orElseThrow(), unknown)).isTrue();
    assertThat(writer.write(writer.current().orElseThrow(), unknown)).isFalse();
  }

  @Test
  void onlyThePluginsConsentAllowsAReplacementOfVolumes() {
    String[] nodes = {"demo-0", "demo-1", "demo-2"};
    units(nodes);
    assertThat(obstacle("demo-1")).as("without a topology").isNotEmpty();
    create("demo", "keep demo-2", nodes);
    awaitReady("demo");
    assertThat(obstacle("demo-0")).as("the primary").isNotEmpty();
    assertThat(obstacle("demo-1")).isEmpty();
    assertThat(obstacle("demo-2")).isEqualTo("It has the last copy.");

    edit("demo", spec("fail about demo-1", nodes));
    awaitReady("demo");
    assertThat(obstacle("demo-1")).startsWith("It is unknown whether");

    annotate("demo", "compose-operator/skip.reconcile", "true");
    await().untilAsserted(() -> assertThat(obstacle("demo-2")).contains("is paused"));
  }

  @Test
  void theStateIsNotCurrentWhileThePluginFails() {
    units("demo-0");
    create("demo", "no", "demo-0");
    awaitReady("demo");
    await().until(this::isCurrent);

    edit("demo", spec("error", "demo-0"));
    await().until(() -> condition("demo", "Degraded").equals("True PluginFault"));
    await().until(() -> loops.objects().state("toy", api.namespace(), "demo").orElseThrow().message().equals(status("demo").path("message").asText()));
    assertThat(node("demo", "demo-0").path("ready").asBoolean()).as("the old entry").isTrue();
    assertThat(isCurrent()).isFalse();

    edit("demo", spec("no", "demo-0"));
    await().until(this::isCurrent);
  }

  private boolean isCurrent() {
    return loops.objects().state("toy", api.namespace(), "demo").filter(TopologyObjects.TopologyState::current).isPresent();
  }

  private String obstacle(String node) {
    return loops.objects().replacementObstacle("toy", api.namespace(), "demo", node).orElse("");
  }

  @Test
  void makesTheObjectOfAUnitSet() {
    units("demo-0", "demo-1");
    Service set = api.client().resource(unitSet("demo")).create();
    OwnerReference owner = Owners.controller(set);
    TopologyObjects objects = loops.objects();
    await()
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(
                    objects.applyOwned(
                        "toy", api.namespace(), view("demo-0"), Optional.empty(), owner))
                .isEmpty());
    awaitReady("demo");
    await()
        .untilAsserted(() ->
            assertThat(objects.state("toy", api.namespace(), "demo").orElseThrow())
                .isEqualTo(
                    new TopologyObjects.TopologyState(
                        true, "all is well", "demo-0", Set.of("demo-0"), Set.of())));
    String version = object("demo").get().getMetadata().getResourceVersion();
    assertThat(objects.applyOwned("toy", api.namespace(), view("demo-0"), Optional.empty(), owner))
        .isEmpty();
    assertThat(object("demo").get().getMetadata().getResourceVersion()).isEqualTo(version);

    assertThat(
            objects.applyOwned(
                "toy", api.namespace(), view("demo-0", "demo-1"), Optional.empty(), owner))
        .isEmpty();
    awaitReady("demo");
    assertThat(node("demo", "demo-1").path("role").asText()).isEqualTo("Replica");
    await()
        .untilAsserted(() ->
            assertThat(objects.fitness(api.namespace()))
                .isEqualTo(Map.of("demo-0", NodeFitness.PRIMARY, "demo-1", NodeFitness.CURRENT)));

    var other = owner.edit().withUid("another").build();
    assertThat(
            objects
                .applyOwned("toy", api.namespace(), view("demo-0"), Optional.empty(), other)
                .getFirst()
                .allowed())
        .contains("doesn't belong to this UnitSet");
    objects.deleteOwned("toy", api.namespace(), "demo", "another");
    assertThat(object("demo").get()).isNotNull();
    objects.deleteOwned("toy", api.namespace(), "demo", owner.getUid());
    await().untilAsserted(() -> assertThat(object("demo").get()).isNull());
    await()
        .untilAsserted(() -> assertThat(objects.state("toy", api.namespace(), "demo")).isEmpty());
  }

  @Test
  void preservesTheFieldsOfANewerPlugin() {
    units("demo-0", "demo-1");
    OwnerReference owner = Owners.controller(api.client().resource(unitSet("demo")).create());
    var service = Optional.of(new ServiceSpec(null, Map.of(), null, List.of(), null, null));
    await()
        .ignoreExceptions()
        .until(() ->
            loops
                .objects()
                .applyOwned("toy", api.namespace(), view("demo-0"), service, owner)
                .isEmpty());
    awaitReady("demo");
    try (var _ =
        new NewerCrd(api.client(), "toyreplications")
            .withFutureIn("spec.source", "status")
            .install()) {
      PatchContext merge =
          new PatchContext.Builder()
              .withPatchType(PatchType.JSON_MERGE)
              .withFieldValidation("Strict")
              .build();
      String newer = "{spec: {source: {future: a}}, status: {future: b}}";
      await()
          .ignoreExceptions()
          .untilAsserted(() -> object("demo").patch(merge, TestManifests.tree(newer).toString()));
      object("demo").subresource("status").patch(merge, TestManifests.tree(newer).toString());
      annotate("demo", Names.ANNOTATION_SERVICE, "{\"future\":\"c\"}");
      awaitReady("demo");

      await()
          .ignoreExceptions()
          .until(() ->
              loops
                  .objects()
                  .applyOwned("toy", api.namespace(), view("demo-0", "demo-1"), service, owner)
                  .isEmpty());
      awaitReady("demo");

      assertThat(node("demo", "demo-1").path("role").asText()).isEqualTo("Replica");
      assertThat(object("demo").require().<String>get("spec", "source", "future")).isEqualTo("a");
      assertThat(status("demo").path("future").asText()).isEqualTo("b");
      assertThat(object("demo").require().getMetadata().getAnnotations())
          .containsValue("{\"future\":\"c\"}");
    }
  }

  private SetView view(String... units) {
    return new SetView(
        "demo",
        "pair",
        Stream.of(units).map(unit -> new Endpoint(unit, "127.0.0.1", toys.port())).toList(),
        "toy-secret",
        Map.of(),
        "ClusterIP");
  }

  /** Returns a Service that stands in for a UnitSet as an owner. */
  private Service unitSet(String name) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(api.namespace())
        .endMetadata()
        .withNewSpec()
        .withClusterIP("None")
        .endSpec()
        .build();
  }
}
