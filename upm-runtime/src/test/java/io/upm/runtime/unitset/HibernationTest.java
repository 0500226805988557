package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HibernationTest {
  private static final String PAIR = "spec/topology={mode: pair}";

  private final SetWorld world = new SetWorld(PAIR);

  @BeforeEach
  void start() {
    world.topology = Optional.of(new TopologyState(true, "", "db-1"));
    world.run();
  }

  private List<String> hibernating() {
    return world.units.values().stream()
        .filter(unit -> unit.getSpec().hibernates())
        .map(unit -> unit.getMetadata().getName())
        .toList();
  }

  private void hibernate() {
    world.edit(PAIR, "spec/hibernate=true").run();
    world.topology = Optional.of(new TopologyState(false, "no unit is reachable", ""));
    world.run();
  }

  @Test
  void thePrimaryStopsWhenTheReplicasHaveNoPods() {
    assertThat(world.set.getStatus().state()).isEqualTo("Ready");
    world.edit(PAIR, "spec/hibernate=true").step();
    world.settle(0);
    world.step();
    assertThat(hibernating()).containsExactly("db-0", "db-2");
    assertThat(world.set.getStatus().state()).isEqualTo("Hibernating");

    world.run();
    assertThat(hibernating()).hasSize(3);
    assertThat(world.set.getStatus().state()).isEqualTo("Hibernated");
    assertThat(Conditions.isTrue(world.set.getStatus().conditions(), "Progressing")).isFalse();
  }

  @Test
  void aPauseDoesNotHideThatASetIsHibernated() {
    hibernate();

    world.edit(PAIR, "spec/hibernate=true", "spec/pause=true").run();

    assertThat(world.set.getStatus().state()).isEqualTo("Hibernated");
  }

  @Test
  void theSourceOfAMoveNamesItsTargetInsteadOfHowToStartIt() {
    hibernate();
    world.set.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_MOVED_TO, "west/shop"));
    world.run();

    assertThat(
            Conditions.find(world.set.getStatus().conditions(), "Ready").orElseThrow().getMessage())
        .contains("moved to west/shop")
        .doesNotContain("upm start");
  }

  @Test
  void theReplicasStartWhenThePrimaryRunsEvenIfTheTopologyForgotIt() {
    hibernate();
    world.edit(PAIR).step();
    world.step();
    assertThat(hibernating()).containsExactly("db-0", "db-2");
    assertThat(world.set.getStatus().state()).isEqualTo("Starting");
    world.run();
    assertThat(hibernating()).isEmpty();
  }

  @Test
  void surplusUnitsThatTheTopologyNeedsStartAndStopWithTheSet() {
    hibernate();
    world.topology =
        Optional.of(
            new TopologyState(false, "no quorum", "", Set.of("db-0", "db-1", "db-2"), Set.of()));
    world.edit(PAIR, "spec/hibernate=true", "spec/units=2").run();

    world.edit(PAIR, "spec/units=2").run();
    assertThat(hibernating()).isEmpty();

    world.edit(PAIR, "spec/hibernate=true", "spec/units=2").run();
    assertThat(hibernating()).hasSize(3);
  }

  @Test
  void deletingItsUnitStartsAReplicaIfThePrimaryCannotStart() {
    hibernate();
    world.broken.add("acme:1.2.3");
    world.edit(PAIR).run();
    assertThat(
            Conditions.find(world.set.getStatus().conditions(), "Progressing")
                .orElseThrow()
                .getMessage())
        .endsWith("kubectl delete unit db-0");
    world.units.remove("db-0");
    world.run();
    assertThat(hibernating()).containsExactly("db-2");
  }
}
