package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.Conditions;
import io.upm.operations.operation.BlockedCommits;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.topology.standby.StandbyRole;
import java.time.Duration;
import java.util.List;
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
  private static final String ON_DELETE = "spec/updateStrategy={type: OnDelete}";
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

  /** No event follows if an agent reconnects between two observations that see the same engine. */
  @Test
  void anOutdatedStatusIsCheckedAgain() {
    outdate();

    assertThat(SetConditions.nextRecheck(world.view())).contains(Duration.ofSeconds(10));
  }

  @Test
  void aRolloutSaysThatCommitsWillWait() {
    world.topology =
        Optional.of(new TopologyState(true, "", "db-0", new BlockedCommits(List.of("db-1"))));

    world.edit(TOPOLOGY, NEW_VERSION).step();

    assertThat(
            Conditions.find(world.set.getStatus().conditions(), "Progressing")
                .orElseThrow()
                .getMessage())
        .contains("Commits wait while db-0 or db-1 is down");
  }

  @Test
  void onDeleteNeedsNoCurrentStatus() {
    outdate();

    SetDecision decision = world.edit(TOPOLOGY, NEW_VERSION, ON_DELETE).step();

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
  void aRevertedSpecThatWaitsForANewRuntimeNamesTheWayOut() {
    world.edit(TOPOLOGY, NEW_VERSION).step();
    world.settle();
    report(ALL, "db-0", "db-1", "db-2");
    outdate();

    assertThat(world.edit(TOPOLOGY).step().rollout().waitingFor()).contains("OnDelete");
    world.unit(2).setStatus(null);
    assertThat(world.step().rollout().waitingFor()).contains("db-2", "OnDelete");
    assertThat(world.edit(TOPOLOGY, ON_DELETE).step().rollout().updateNow()).containsExactly(2);
  }

  @Test
  void onDeleteIsTheWayOutWithoutAnyStatus() {
    world.topology = Optional.empty();

    assertThat(world.edit(TOPOLOGY, NEW_VERSION).step().rollout().waitingFor())
        .contains("OnDelete");
    assertThat(world.edit(TOPOLOGY, NEW_VERSION, ON_DELETE).step().rollout().updateNow())
        .hasSize(3);
  }

  @Test
  void anUnhealthyReplicaBelowThePartitionHoldsBackTheOthers() {
    String partition = "spec/updateStrategy={rollingUpdate: {partition: 2}}";
    report(ALL, "db-1");

    RollingOrder.Rollout rollout = world.edit(TOPOLOGY, NEW_VERSION, partition).step().rollout();
    assertThat(rollout.updateNow()).isEmpty();
    assertThat(rollout.waitingFor()).isEqualTo("db-1");

    report(ALL, "db-1", "db-2");
    assertThat(world.step().rollout().updateNow()).as("db-2 is unhealthy too").containsExactly(2);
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
    assertThat(message("Progressing")).contains("a current status of the topology");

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
            new TopologyState(
                false, "the plugin failed", "db-0", ALL, Set.of(), Map.of("db-1", "")));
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
                /* current= */ false,
                last.blockedCommits()));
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
