package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.spi.Problem;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the difference between the units' actual state and what was only requested. */
class ExistingUnitStateTest {
  @Test
  void saysThatAUnitIsConfiguredOtherwise() {
    var world = new SetWorld();
    world.run();
    assertThat(progressing(world)).isEqualTo("all units match the spec");

    world.edit("spec/parameters={buffer: 2M}").run();

    assertThat(progressing(world)).isEqualTo("db-0: RestartNeeded");
  }

  @Test
  void keepsTheTopologyOfUnitsThatVoteUntilOneIsLeft() {
    String topology = "spec/topology={mode: pair}";
    var world = new SetWorld(topology);
    world.engine.votes(true);
    world.run();

    SetDecision refused = world.edit("spec/units=1").step();
    assertThat(refused.problems())
        .extracting(Problem::sentence)
        .containsExactly(
            "spec.topology.mode is missing: keep \"pair\", because the set has 3 voting units;"
                + " to leave that mode, first set spec.units to 1 and wait until the other"
                + " units are removed");
    assertThat(refused.removed()).isEmpty();
    assertThat(refused.topology()).isInstanceOf(SetDecision.TopologyStep.NoChange.class);
    assertThat(world.edit("spec/topology={mode: quorum}").step().problems()).hasSize(1);
    assertThat(world.edit(topology).step().problems()).isEmpty();

    world.units.remove("db-2");
    world.unit(1).getMetadata().setDeletionTimestamp(SetWorld.NOW.toString());
    assertThat(world.edit("spec/units=1").step().problems()).hasSize(1);
    world.settle();
    assertThat(world.step().problems()).isEmpty();
  }

  @Test
  void asksForNoTopologyThatASetNeverHad() {
    var world = new SetWorld();
    world.set.getMetadata().setLabels(Map.of(Names.LABEL_MODE, "pair"));
    world.engine.votes(true);
    world.run();

    assertThat(world.unit(1).getSpec().mode()).isEqualTo("pair");
    assertThat(world.step().problems()).isEmpty();
  }

  @Test
  void takesBackWhatNoVolumeHasYet() {
    var world = new SetWorld("spec/storages/0/size=10Ti", "spec/storages/0/storageClassName=fats");
    world.volumes.putAll(Map.of("db-0", "", "db-1", "", "db-2", ""));
    world.broken.add("acme:1.2.3");
    world.run();
    assertThat(world.edit().step().problems()).isEmpty();

    world.broken.clear();
    world.volumes.replaceAll((unit, none) -> "11Gi");
    world.run();
    world.edit("spec/storages/0/size=20Gi").run();
    assertThat(world.edit("spec/storages/0/size=11Gi").step().problems())
        .as("none has grown")
        .isEmpty();
    assertThat(world.edit("spec/storages/0/storageClassName=fast").step().problems())
        .extracting(Problem::field)
        .contains("spec.storages.data.storageClassName");
  }

  @Test
  void goesBackToAPreviousVersionOnlyWhileAUnitHasIt() {
    var world = new SetWorld();
    world.run();
    world.edit("spec/version='2.0.1'").step();
    world.settle();
    assertThat(world.edit().step().problems()).isEmpty();

    world.edit("spec/version='2.0.1'").run();

    assertThat(world.edit().step().problems())
        .extracting(Problem::sentence)
        .containsExactly("spec.version: \"1.2.3\" is not allowed: 2.0 or later");
  }

  private static String progressing(SetWorld world) {
    return Conditions.find(world.set.getStatus().conditions(), "Progressing")
        .orElseThrow()
        .getMessage();
  }
}
