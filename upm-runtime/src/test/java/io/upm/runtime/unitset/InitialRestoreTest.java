package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InitialRestoreTest {
  private static final String FROM = "spec/restoreFrom={action: polish, parameters: {source: a}}";
  private static final String TOPOLOGY = "spec/topology={mode: pair}";
  private static final Set<String> NODES = Set.of("db-0", "db-1");

  private final SetWorld world = new SetWorld("spec/units=2", TOPOLOGY, FROM);

  @Test
  void noUnitRestoresOnceAPrimaryServes() {
    world.run();
    assertThat(restoring()).containsExactly("db-0", "db-1");
    var template = world.unit(0).getSpec().template();

    world.topology = Optional.of(new TopologyState(false, "", "db-1", NODES, Set.of("db-0")));
    world.run();
    assertThat(restoring()).isEmpty();
    assertThat(world.unit(0).getSpec().template()).as("no Pod is replaced").isEqualTo(template);

    world.topology = Optional.empty();
    world.edit("spec/units=3", TOPOLOGY, FROM).run();
    assertThat(world.units).hasSize(3);
    assertThat(restoring()).as("also while the topology is unavailable").isEmpty();
  }

  @Test
  void theTopologyOfADeletedSetDoesNotEndTheRestore() {
    world.topology = Optional.of(new TopologyState(true, "", "db-1", NODES, Set.of()));
    world.step();
    world.step();
    assertThat(restoring()).containsExactly("db-0", "db-1");

    world.topology = Optional.of(new TopologyState(true, "", "db-1", NODES, NODES));
    world.run();
    assertThat(restoring()).containsExactly("db-0", "db-1");
  }

  @Test
  void unitsWithoutATopologyKeepIt() {
    world.edit("spec/units=2", FROM).run();

    assertThat(restoring()).containsExactly("db-0", "db-1");
  }

  private List<String> restoring() {
    return world.units.values().stream()
        .filter(unit -> unit.getSpec().restoreFrom() != null)
        .map(unit -> unit.getMetadata().getName())
        .toList();
  }
}
