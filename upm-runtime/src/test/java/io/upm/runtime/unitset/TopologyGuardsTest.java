package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Conditions;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.topology.standby.StandbyRole;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a set with the primary db-0 does while its topology's status is bad or outdated. */
class TopologyGuardsTest {
  private static final String TOPOLOGY = "spec/topology={mode: pair}";
  private static final String NEW_VERSION = "spec/version='1.2.4'";
  private static final Set<String> ALL = Set.of("db-0", "db-1", "db-2");
  private static final Set<String> REMAINING = Set.of("db-0", "db-1");

  private final SetWorld world = new SetWorld(TOPOLOGY);

  @BeforeEach
  void create() {
    report(ALL);
    world.run();
  }

  @Test
  void aHealthyUnitIsNotRestartedOnAnOutdatedStatus() {
    outdate();
    world.edit(TOPOLOGY, NEW_VERSION).step();
    assertThat(world.changing()).isEmpty();
    assertThat(message("Progressing")).contains("a current status of the topology", "OnDelete");

    report(ALL);
    world.step();
    assertThat(world.changing()).containsExactly("db-2");
  }

  @Test
  void aNewRuntimeObservesBeforeItRestartsAUnit() {
    report(ALL, "db-0", "db-1", "db-2");
    outdate();

    world.edit(TOPOLOGY, NEW_VERSION).step();

    assertThat(world.changing()).isEmpty();
  }

  @Test
  void onDeleteNeedsNoCurrentStatus() {
    outdate();

    SetDecision decision =
        world.edit(TOPOLOGY, NEW_VERSION, "spec/updateStrategy={type: OnDelete}").step();

    assertThat(decision.rollout().updateNow()).hasSize(3);
  }

  @Test
  void aBrokenUnitIsRestartedOnAnOutdatedStatus() {
    outdate();
    world.unit(1).setStatus(null);

    assertThat(world.edit(TOPOLOGY, NEW_VERSION).step().rollout().updateNow()).containsExactly(1);
  }

  @Test
  void aRevertedSpecReachesTheUnitThatMakesObservationsFail() {
    world.edit(TOPOLOGY, NEW_VERSION).step();
    world.settle();
    report(ALL, "db-2");
    outdate();

    assertThat(world.edit(TOPOLOGY).step().rollout().updateNow()).containsExactly(2);
  }

  @Test
  void theOnlyHealthyReplicaIsNotRestartedFirst() {
    report(ALL, "db-1");

    world.edit(TOPOLOGY, NEW_VERSION).step();
    assertThat(world.changing()).containsExactly("db-1");
    world.settle();
    assertThat(world.step().rollout().updateNow()).as("db-1 is still unhealthy").isEmpty();
  }

  @Test
  void aRevertedSpecReachesTheReplicaThatThePrimaryWaitsFor() {
    world.edit(TOPOLOGY, NEW_VERSION).step();
    world.settle();
    report(ALL, "db-0", "db-2");

    assertThat(world.edit(TOPOLOGY).step().rollout().updateNow()).containsExactly(2);
  }

  @Test
  void noUnitIsRemovedOnAnOutdatedStatus() {
    report(REMAINING);
    outdate();
    assertThat(world.edit(TOPOLOGY, "spec/units=2").step().removed()).isEmpty();

    report(REMAINING);
    assertThat(world.step().removed()).isPresent();
  }

  @Test
  void anUnreachableUnitKeepsItsVolumesWhileTheOthersAreUnhealthy() {
    report(REMAINING, "db-0");
    world.unit(2).setStatus(null);
    String delete = "spec/persistentVolumeClaimRetentionPolicy={whenScaled: Delete}";

    SetDecision decision = world.edit(TOPOLOGY, "spec/units=2", delete).step();

    assertThat(decision.refusal()).contains("db-2 is not removed", "whenScaled to Retain");
    assertThat(world.edit(TOPOLOGY, "spec/units=2").step().removed()).isPresent();
  }

  @Test
  void aClusterOfSetsAllowsNoEvictionWhileItCannotBeObserved() {
    world.engine.withGroupsAndEditions();
    world.topology =
        Optional.of(
            new TopologyState(false, "the plugin failed", "db-0", ALL, Set.of(), Map.of("db-1", "")));
    world.step();
    assertThat(minAvailable()).isEqualTo(2);

    outdate();
    world.step();
    assertThat(minAvailable()).isEqualTo(3);
  }

  private void report(Set<String> nodes, String... pending) {
    world.topology =
        Optional.of(new TopologyState(pending.length == 0, "", "db-0", nodes, Set.of(pending)));
  }

  private void outdate() {
    world.topology =
        world.topology.map(last ->
            new TopologyState(
                last.ready(),
                last.message(),
                last.source(),
                last.nodes(),
                last.pending(),
                last.needed(),
                StandbyRole.NONE,
                /* current= */ false));
  }

  private int minAvailable() {
    return Objects.requireNonNull(world.budgets.get("db-pdb"))
        .getSpec()
        .getMinAvailable()
        .getIntVal();
  }

  private String message(String condition) {
    return Conditions.find(world.set.getStatus().conditions(), condition)
        .orElseThrow()
        .getMessage();
  }
}
