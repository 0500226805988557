package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.Problem;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VolumeReplacementTest {
  private static final String POLICY = "spec/storagePolicy={allowReplacement: true}";

  @Test
  void theSourceOfAClusterWithoutAPrimaryIsLastAndNeedsNoSwitchover() {
    var world = new SetWorld("spec/topology={mode: pair}", POLICY);
    world.topology = topology(Map.of("db-0", "", "db-1", "", "db-2", ""));
    world.run();
    world.now = world.now.plusSeconds(60);

    assertThat(replacedAmong(world, "db-0", "db-1")).contains("db-1");
    assertThat(replacedAmong(world, "db-0")).contains("db-0");

    world.successor = Optional.of("db-1");
    assertThat(replacedAmong(world, "db-0")).as("a primary with a successor").isEmpty();

    world.successor = Optional.empty();
    world.topology = topology(Map.of());
    assertThat(replacedAmong(world, "db-0")).as("a primary without one").isEmpty();
  }

  @Test
  void aRefusedClassOrSizeNamesTheDefaultClassAndAllowReplacement() {
    var world = new SetWorld("spec/storages/0/storageClassName=");
    world.run();

    assertThat(refusal(world.edit("spec/storages/0/storageClassName=fast")))
        .contains("keep the default class", "spec.storagePolicy.allowReplacement");
    assertThat(refusal(world.edit("spec/storages/0/storageClassName=", "spec/storages/0/size=5Gi")))
        .contains("spec.storagePolicy.allowReplacement");
  }

  @Test
  void anEngineWithoutBackupsIsNotToldToRestoreOne() {
    assertThat(refusal(new SetWorld(POLICY))).contains("copy the data").doesNotContain("backup");
  }

  private static Optional<TopologyState> topology(Map<String, String> needed) {
    return Optional.of(
        new TopologyState(true, "", "db-0", Set.of("db-0", "db-1", "db-2"), Set.of(), needed));
  }

  private static Optional<String> replacedAmong(SetWorld world, String... outdated) {
    world.outdatedVolumes.clear();
    world.outdatedVolumes.addAll(Set.of(outdated));
    world.settle();
    return world.step().replacedVolumes().map(unit -> unit.getMetadata().getName());
  }

  private static String refusal(SetWorld world) {
    return String.join("; ", world.step().problems().stream().map(Problem::allowed).toList());
  }
}
