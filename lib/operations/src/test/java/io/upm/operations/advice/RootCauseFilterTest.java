package io.upm.operations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.StatusView.Concern;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RootCauseFilterTest {
  private static final Concern STOPPED =
      concern("Unit a-1", "EngineRunning=False", "Stopped", "it is to be stopped", "upm start x");

  @Test
  void aRefusedPodIsNotAlsoOneWithoutAnAddress() {
    Concern refused = concern("Unit a-0", "Updated=False", "Failed", "exceeded quota", "");
    Concern without = concern("Unit a-0", "AgentConnected=False", "NoPod", "no address yet", "");

    assertThat(causes(without, refused)).containsExactly(refused);
    assertThat(causes(without)).containsExactly(without);
  }

  @Test
  void aWrongFieldIsReportedOnce() {
    Concern degraded = concern("UnitSet a", "Degraded=True", "InvalidSpec", "nothing is done", "");
    Concern invalid = concern("UnitSet a", "Valid=False", "InvalidSpec", "spec.x", "");

    assertThat(causes(degraded, invalid))
        .containsExactly(
            invalid.withMessage(
                "spec.x. Until this is fixed, no changes are applied to UnitSet a."));
  }

  @Test
  void changesAreReportedAsHaltedOnlyIfTheSameObjectIsDegraded() {
    Concern degraded = concern("UnitSet b", "Degraded=True", "InvalidSpec", "any words", "");
    Concern invalid = concern("UnitSet a", "Valid=False", "InvalidSpec", "spec.x", "");

    assertThat(causes(degraded, invalid)).containsExactly(degraded, invalid);
  }

  @Test
  void nobodyIsToRestartAUnitWhoseVolumeWouldGo() {
    Concern older = concern("Unit a-0", "Updated=False", "OlderTemplate", "kept", "upm restart");
    Concern leaving = concern("Unit a-0", "VolumesKept=False", "BeingDeleted", "claim", "");

    assertThat(causes(older, leaving)).containsExactly(leaving);
    assertThat(causes(older)).containsExactly(older);
  }

  @Test
  void aFullVolumeComesBeforeTheCrashThatItLeadsTo() {
    Concern crashed = concern("Unit a-0", "EngineRunning=False", "Crashed", "it ended", "");
    Concern full = concern("Unit a-0", "VolumesSized=False", "Full", "full", "");

    assertThat(causes(crashed, full)).containsExactly(full, crashed);
  }

  @Test
  void whatAnEngineThatDoesNotRunYetHasToBeGivenIsNoTrouble() {
    Concern blocked = concern("Unit a-0", "EngineRunning=False", "Blocked", "its volume", "");
    Concern older = concern("Unit a-0", "ConfigApplied=False", "HandingOver", "older", "");
    Concern without = concern("Unit a-0", "AgentConnected=False", "NoPod", "no address yet", "");

    assertThat(causes(older, blocked)).containsExactly(blocked);
    assertThat(causes(older, without)).as("never nothing at all").isNotEmpty();
  }

  @Test
  void aTopologyThatMissesAStoppedUnitOnlyAddsWhatItWaitsFor() {
    Concern waits = concern("Replication a", "waiting", "a-1 can be reached", "", "bring it back");
    Concern node = Concern.ofNode("Replication a", "a-1", "nobody listens there", "");
    Concern whole =
        concern("Replication a", "TopologyReady=False", "SyncTopologyWaiting", "a-1: unknown", "");

    assertThat(causes(STOPPED, waits, node, whole)).containsExactly(STOPPED, waits);
    assertThat(causes(waits, node, whole)).containsExactly(waits, node);
    assertThat(causes(node, whole)).containsExactly(node);
  }

  @Test
  void aDecisionThatIsTheUsersIsAlwaysReported() {
    Concern waits =
        concern("Replication a", "waiting", "a-1 can be reached", "", "or upm promote a --to a-0");
    Concern other = Concern.ofNode("Replication a", "a-10", "refuses connections", "");

    assertThat(causes(STOPPED, waits, other)).containsExactly(STOPPED, waits, other);
  }

  @Test
  void aUnitThatMayBeHeldBackPointsToTheTopologyThatWaitsForTheUser() {
    Concern blocked = concern("Unit a-1", "EngineRunning=False", "Blocked", "empty", "See logs.");
    Concern unready = concern("Unit a-1", "Ready=False", "EngineNotReady", "empty", "Wait.");
    Concern forUser = new Concern("Cluster a", "waiting", "x", "", Instant.EPOCH, null, "");
    Concern timed = new Concern("Cluster a", "waiting", "x", "", Instant.EPOCH, Instant.MAX, "");
    Concern unobserved = concern("UnitSet a", "waiting", "generation 2 is processed", "", "");
    String pointer = "Cluster a may be holding this unit back, so read its advice first. ";

    assertThat(causes(blocked, forUser))
        .containsExactly(blocked.withAdvice(pointer + "See logs."), forUser);
    assertThat(causes(unready, forUser))
        .containsExactly(unready.withAdvice(pointer + "Wait."), forUser);
    assertThat(causes(blocked, timed)).containsExactly(blocked, timed);
    assertThat(causes(blocked, unobserved)).containsExactly(blocked, unobserved);
  }

  @Test
  void aTopologyGivesNoAdviceAboutUnitsThatHaveLostTheirData() {
    Concern lost = concern("Unit a-1", "EngineRunning=False", "DataLost", "empty", "Restore.");
    Concern waits = new Concern("Cluster a", "waiting", "x", "", Instant.EPOCH, null, "Start it.");

    assertThat(causes(lost, waits)).containsExactly(lost);
  }

  @Test
  void aHaltedRollOutIsReportedBesideTheUnitThatHaltsIt() {
    Concern slow = concern("UnitSet a", "Degraded=True", "UnitNotReady", "any words", "");
    var rollingOut = new RootCauseFilter.SetState(Set.of("a-1"), "a-1", true);

    assertThat(causes(STOPPED, slow)).containsExactly(STOPPED);
    assertThat(causes(slow)).containsExactly(slow);
    assertThat(RootCauseFilter.rootCauses(List.of(STOPPED, slow), rollingOut))
        .containsExactly(STOPPED, slow);
  }

  @Test
  void aScaleInThatWaitsForADeletedClaimIsExplainedByItsUnit() {
    Concern refused = concern("UnitSet a", "Degraded=True", "ScaleInRefused", "any words", "");
    Concern last = concern("Unit a-1", "VolumesKept=False", "BeingDeleted", "claim", "");
    Concern first = concern("Unit a-0", "VolumesKept=False", "BeingDeleted", "claim", "");

    assertThat(causes(last, refused)).containsExactly(last);
    assertThat(causes(first, refused)).containsExactly(first, refused);
  }

  private static List<Concern> causes(Concern... all) {
    return RootCauseFilter.rootCauses(
        Stream.of(all).toList(), new RootCauseFilter.SetState(Set.of("a-1"), "a-1", false));
  }

  private static Concern concern(
      String about, String condition, String reason, String message, String advice) {
    return new Concern(about, condition, reason, message, null, null, advice);
  }
}
