package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.upm.api.PodTemplate;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.unit.pod.PodObjects;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Units from an older version, which named images and nodes differently. */
class LegacyTemplatesTest {
  private static final String LESS = "spec/resources={limits: {cpu: '1', memory: 3Gi}}";
  private static final String PINNED =
      "metadata/annotations={'upm.io/node-name-map': '{\"db-0\":\"node-a\",\"db-1\":\"node-b\"}'}";

  @Test
  void namesTheImagesOfNewUnitsInFull() {
    var world = new SetWorld();
    world.engine.namesImagesInFull();
    world.run();

    assertThat(image(world, 0)).isEqualTo("docker.io/library/acme:1.2.3");
  }

  @Test
  void replacesNoPodForTheNameOfItsImage() {
    var world = new SetWorld();
    world.run();
    List<String> before = templates(world);
    world.engine.namesImagesInFull();
    world.run();
    assertThat(templates(world)).as("by the upgrade").isEqualTo(before);

    List<String> bases = bases(world);
    world.edit(LESS).run();
    assertThat(templates(world)).isNotEqualTo(before);
    assertThat(bases(world)).as("by other resources").isEqualTo(bases);

    world.edit(LESS, "spec/edition=community").run();
    assertThat(bases(world)).as("by what changes nothing").isEqualTo(bases);
  }

  @Test
  void namesTheImageInFullWhenThePodIsReplacedAnyway() {
    var world = new SetWorld();
    world.run();
    world.engine.namesImagesInFull();
    world.edit("spec/env/+={name: LANG, value: C}").run();

    assertThat(image(world, 0)).isEqualTo("docker.io/library/acme:1.2.3");
  }

  @Test
  void findsNodesByTheirLabels() {
    var world = new SetWorld(PINNED);
    world.hosts = Map.of("node-a", "node-a", "node-b", "ip-10-0-0-2");
    world.run();

    assertThat(node(world, 0)).isEqualTo("node-a");
    assertThat(node(world, 1)).isEqualTo("ip-10-0-0-2");
    assertThat(world.view().isPinnedToMissingNode()).isFalse();
  }

  @Test
  void passesTheLabelToAUnitWhoseNodeWasNeverFound() {
    var world = new SetWorld(PINNED);
    world.step();
    assertThat(node(world, 1)).isEqualTo("node-b");
    assertThat(world.view().isPinnedToMissingNode()).isTrue();

    world.hosts = Map.of("node-a", "node-a", "node-b", "ip-10-0-0-2");
    world.step();
    assertThat(node(world, 0)).isEqualTo("node-a");
    assertThat(node(world, 1)).isEqualTo("ip-10-0-0-2");
  }

  /** The Pod has lost its node, and a new Pod from the same template can't be scheduled. */
  @Test
  void passesTheLabelToAUnitWhoseNextPodFindsNoNode() {
    var world = new SetWorld(PINNED);
    world.run();
    Unit unit = world.unit(1);
    unit.setStatus(pending(unit.getStatus()));
    world.hosts = Map.of("node-b", "ip-10-0-0-2");
    world.step();

    assertThat(node(world, 1)).isEqualTo("ip-10-0-0-2");
    assertThat(node(world, 0)).isEqualTo("node-a");
  }

  @Test
  void leavesAUnitThatRunsWhereItIs() {
    var world = new SetWorld(PINNED);
    world.run();
    List<String> before = templates(world);
    world.hosts = Map.of("node-a", "ip-10-0-0-1", "node-b", "ip-10-0-0-2");
    world.run();
    assertThat(templates(world)).as("by the upgrade").isEqualTo(before);

    List<String> bases = bases(world);
    world.engine.namesImagesInFull();
    world.edit(PINNED, LESS).run();
    assertThat(bases(world)).as("by other resources").isEqualTo(bases);

    world.edit(PINNED, LESS, "spec/env/+={name: LANG, value: C}").run();
    assertThat(node(world, 1)).as("with another Pod").isEqualTo("ip-10-0-0-2");
  }

  private static UnitStatus pending(UnitStatus status) {
    var tree =
        (com.fasterxml.jackson.databind.node.ObjectNode) CanonicalJson.tree(status).deepCopy();
    tree.put("phase", "Pending").remove("hostIP");
    return io.fabric8.kubernetes.client.utils.Serialization.unmarshal(
        tree.toString(), UnitStatus.class);
  }

  private static PodTemplate template(SetWorld world, int ordinal) {
    return world.unit(ordinal).getSpec().template();
  }

  private static String image(SetWorld world, int ordinal) {
    return template(world, ordinal).spec().getContainers().getFirst().getImage();
  }

  private static String node(SetWorld world, int ordinal) {
    return template(world, ordinal)
        .spec()
        .getAffinity()
        .getNodeAffinity()
        .getRequiredDuringSchedulingIgnoredDuringExecution()
        .getNodeSelectorTerms()
        .stream()
        .flatMap(term -> term.getMatchExpressions().stream())
        .map(NodeSelectorRequirement::getValues)
        .map(List::getFirst)
        .findFirst()
        .orElseThrow();
  }

  private static List<String> templates(SetWorld world) {
    return world.units.values().stream().map(PodObjects::templateHash).toList();
  }

  private static List<String> bases(SetWorld world) {
    return world.units.values().stream()
        .map(unit -> PodObjects.baseHash(unit.getSpec().template(), "acme"))
        .toList();
  }
}
