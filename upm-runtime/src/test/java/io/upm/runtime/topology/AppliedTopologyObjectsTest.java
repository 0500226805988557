package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.ToyZip;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is reported for an already known topology object, without calling an API server. */
final class AppliedTopologyObjectsTest {
  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private Optional<TopologyResource> known = Optional.empty();
  private Set<String> seen = Set.of();
  private boolean observed = true;
  private PluginDirectory plugins;
  private AppliedTopologyObjects objects;

  @TempDir private Path temporary;

  @BeforeEach
  void open() throws IOException {
    new ToyZip("toy", "1.0.0").write(temporary.resolve("plugins/toy.zip"));
    plugins =
        new PluginDirectory(
            temporary.resolve("plugins"), temporary.resolve("work"), ImageOverrides.NONE);
    objects =
        new AppliedTopologyObjects(
            client, new TopologyCatalog(plugins, InstantSource.system()), new Known());
  }

  private final class Known implements AppliedTopologyObjects.TopologyCache {
    @Override
    public Optional<TopologyResource> find(String kind, ObjectKey key) {
      return known;
    }

    @Override
    public Optional<ReplacementCheck> replacementCheck(String kind, ObjectKey key) {
      return Optional.empty();
    }

    @Override
    public boolean hasObserved(String kind, ObjectKey key) {
      return observed;
    }

    @Override
    public boolean hasObservedEngine(String kind, ObjectKey key, String node) {
      return seen.contains(node);
    }

    @Override
    public Map<ObjectKey, List<FollowedTopology>> reports(String namespace) {
      var report =
          NodeFitnessTest.report(
              NodeFitnessTest.node("demo-0", true, Route.READWRITE, 0),
              NodeFitnessTest.node("demo-1", true, Route.READONLY, 0));
      return Map.of(
          new ObjectKey(namespace, "demo"),
          List.of(new FollowedTopology("ToyReplication", List.of(), report, 1)));
    }
  }

  @AfterEach
  void close() {
    plugins.close();
    client.close();
  }

  @Test
  void asksThePluginWhoCanTakeOver() {
    known = Optional.of(object("no"));

    assertThat(successor("demo-0")).contains("demo-1");
    assertThat(successor("demo-1")).contains("demo-0");
  }

  @Test
  void nobodyTakesOverWhenThePluginFails() {
    for (String misbehave : List.of("error", "refuse")) {
      known = Optional.of(object(misbehave));

      assertThat(successor("demo-0")).as(misbehave).isEmpty();
    }
    assertThat(plugins.engines().getFirst().faults()).as("refusing is none").isEqualTo(1);
  }

  @Test
  void nobodyTakesOverInATopologyThatIsNotKnown() {
    assertThat(successor("demo-0")).isEmpty();
    assertThat(objects.state("toy", "here", "demo")).isEmpty();
  }

  @Test
  void reportsTheStateWithoutThePlugin() {
    known = Optional.of(object("error"));
    seen = Set.of("demo-0", "demo-1", "demo-2");
    long faults = plugins.engines().getFirst().faults();

    assertThat(objects.state("toy", "here", "demo"))
        .contains(
            new TopologyState(
                true,
                "all is well",
                "demo-0",
                Set.of("demo-0", "demo-1", "demo-2"),
                Set.of("demo-2")));
    assertThat(plugins.engines().getFirst().faults()).isEqualTo(faults);
  }

  @Test
  void aNodeIsPendingUntilItsNewEngineWasFoundWell() {
    known = Optional.of(object("no"));
    seen = Set.of("demo-0", "demo-2");

    assertThat(objects.state("toy", "here", "demo"))
        .hasValueSatisfying(state ->
            assertThat(state.pending())
                .as("nobody looked at demo-1, demo-2 isn't well")
                .containsExactlyInAnyOrder("demo-1", "demo-2"));
  }

  @Test
  void theStateIsCurrentOnlyAfterTheSpecAndAllEnginesWereObserved() {
    known = Optional.of(object("no"));
    seen = Set.of("demo-0", "demo-1");
    assertThat(isCurrent()).as("demo-2 has restarted").isFalse();

    seen = Set.of("demo-0", "demo-1", "demo-2");
    assertThat(isCurrent()).isTrue();

    observed = false;
    assertThat(isCurrent()).as("the observation failed").isFalse();

    observed = true;
    known.orElseThrow().raw().getMetadata().setGeneration(2L);
    assertThat(isCurrent()).as("the spec has changed").isFalse();
    assertThat(objects.state("toy", "here", "demo").orElseThrow().message())
        .contains("is being applied");
  }

  private boolean isCurrent() {
    return objects.state("toy", "here", "demo").orElseThrow().current();
  }

  @Test
  void aNodeIsUnfitUntilItsNewEngineAndTheNewSpecWereSeen() {
    known = Optional.of(object("no"));
    seen = Set.of("demo-0");
    assertThat(objects.fitness("here"))
        .isEqualTo(Map.of("demo-0", NodeFitness.PRIMARY, "demo-1", NodeFitness.UNFIT));

    seen = Set.of("demo-0", "demo-1");
    assertThat(objects.fitness("here")).containsEntry("demo-1", NodeFitness.CURRENT);

    known.orElseThrow().raw().getMetadata().setGeneration(2L);
    assertThat(objects.fitness("here")).containsEntry("demo-1", NodeFitness.UNFIT);
  }

  private Optional<String> successor(String node) {
    return objects.successor("toy", "here", "demo", node);
  }

  private static TopologyResource object(String misbehave) {
    var object = new GenericKubernetesResource();
    object.setMetadata(
        new ObjectMetaBuilder().withName("demo").withNamespace("here").withGeneration(1L).build());
    object.setAdditionalProperty(
        "spec",
        Map.of(
            "secret",
            "toy-secret",
            "source",
            node("demo-0"),
            "replica",
            List.of(node("demo-1")),
            "misbehave",
            misbehave));
    object.setAdditionalProperty(
        "status",
        Map.of(
            "observedGeneration",
            1,
            "ready",
            true,
            "message",
            "all is well",
            "source",
            "demo-0",
            "topology",
            Map.of(
                "demo-0",
                Map.of("ready", true),
                "demo-1",
                Map.of("ready", true),
                "demo-2",
                Map.of("ready", false))));
    return new TopologyResource(object);
  }

  private static Map<String, Object> node(String name) {
    return Map.of("name", name, "host", "127.0.0.1", "port", 1);
  }

  @Test
  void aFencedNodeBlocksAReplacementOfVolumes() {
    var fenced =
        new NodeReport(
            "demo-2", "None", true, "", OptionalLong.empty(), "", Optional.empty(), Map.of());
    assertThat(
            ReplacementCheck.findObstacleIn(new TopologyReport(List.of(fenced), true, ""), "shop")
                .orElseThrow())
        .endsWith("upm unfence demo-2 -n shop");
  }

  @Test
  void theSourceKeepsItsVolumesUnlessEveryNodeAcceptsWrites() {
    Memory memory = Memory.EMPTY.withSource("a");
    NodeReport source = NodeFitnessTest.node("a", true, Route.READWRITE, 0);
    var replicated =
        NodeFitnessTest.report(source, NodeFitnessTest.node("b", true, Route.READONLY, 0));
    var equals =
        NodeFitnessTest.report(source, NodeFitnessTest.node("b", true, Route.READWRITE, 0));

    assertThat(ReplacementCheck.findPrimaryObstacle(replicated, memory, "a")).isPresent();
    assertThat(ReplacementCheck.findPrimaryObstacle(replicated, memory, "b")).isEmpty();
    assertThat(ReplacementCheck.findPrimaryObstacle(equals, memory, "a")).isEmpty();
  }
}
