package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.topology.StandbyProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandbyDrillTest {
  private static final String DETACH = "upm:standby.detach";
  private static final String UNTIL = "upm:standby.until";

  private final MemoryBucket bucket = new MemoryBucket();
  private final List<SimulatedUnit> units = new ArrayList<>();
  private SimulatedUnit east;
  private SimulatedUnit west;
  @TempDir Path volumes;

  @BeforeEach
  void pair() {
    east = unit("east");
    east.writable = true;
    west = unit("west");
    west.seedFrom(east);
    run(10);
  }

  @Test
  void aDetachedSetLeavesNoClaimAndNoHeartbeatWithItsSource() {
    west.archived = 5;
    detach();
    assertThat(west.applied).isEqualTo(5);
    assertThat(east.writable).isTrue();
    assertThat(bucket.list("east/db_standby/claims/")).isEmpty();
    assertThat(new StandbyRecords(east.unit().ownRecords()).retainedStandbys(east.now)).isEmpty();
  }

  @Test
  void onlyAnExplicitFalseEndsTheIndependence() {
    detach();
    west.settings.remove(DETACH);
    west.restartAgent();
    run(60);
    assertThat(west.writable).isTrue();
    west.settings.put(DETACH, "false");
    run(15);
    assertThat(west.writable).isFalse();
    assertThat(west.status).containsKey(StandbyProtocol.DIVERGED);
  }

  @Test
  void productionKeepsWritingWithTheManifestsOfADrilledStandby() {
    detach();
    west.settings.put(DETACH, "false");
    run(15);
    assertKeepsWritingWithStandbysManifests(east, west);
  }

  @Test
  void productionKeepsWritingWithTheManifestsOfItsPreviousSource() {
    handOver(east, west);
    west.writable = true;
    run(15);
    assertKeepsWritingWithStandbysManifests(west, east);
  }

  private void assertKeepsWritingWithStandbysManifests(
      SimulatedUnit production, SimulatedUnit standby) {
    String own = production.namespace;
    production.settings.put(StandbyProtocol.SOURCE_SETTING, production.folder());
    production.namespace = standby.namespace;
    run(90);
    production.restartAgent();
    run(90);
    assertThat(production.writable).isTrue();

    production.namespace = own;
    production.settings.remove(StandbyProtocol.SOURCE_SETTING);
    run(90);
    assertThat(production.state().isSource()).isTrue();
    assertThat(production.ownership().mayWrite()).isTrue();
    assertThat(standby.state().isSource()).isFalse();
  }

  @Test
  void aStandbyWithProductionsManifestsIsNotPromotedBesideIt() {
    west.namespace = east.namespace;
    west.settings.remove(StandbyProtocol.SOURCE_SETTING);
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(90);
    assertThat(west.state().isSource()).isFalse();
    assertThat(isRefused()).isTrue();
    assertThat(west.status.get(StandbyProtocol.PROBLEM)).contains("prefix of its own");

    west.poll.remove(StandbyProtocol.FORCED_EPOCH);
    west.namespace = "west";
    west.settings.put(StandbyProtocol.SOURCE_SETTING, east.folder());
    run(90);
    assertThat(west.status).doesNotContainKey(StandbyProtocol.PROBLEM);
    assertThat(east.writable).isTrue();
  }

  @Test
  void theDataOfADrillIsNeverPromoted() {
    detach();
    west.settings.put(DETACH, "false");
    run(5);
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "9");
    run(120);
    assertThat(west.state().isSource()).isFalse();
    assertThat(east.writable).isTrue();
    assertThat(isRefused()).isTrue();
  }

  @Test
  void aDetachmentWaitsUntilTheArchiveReachesItsTime() {
    west.settings.putAll(Map.of(DETACH, "true", UNTIL, west.now.toString()));
    run(60);
    assertThat(west.state().isSource()).isFalse();
    west.phase = StandbyProgress.Phase.AT_TARGET;
    run(2);
    assertThat(west.state().isSource()).isTrue();
  }

  @Test
  void aTimeInTheFutureDoesNotEndTheDelay() {
    west.settings.putAll(
        Map.of(
            StandbyProtocol.DELAY_SETTING, "1800", UNTIL, west.now.plusSeconds(3600).toString()));
    run(5);
    assertThat(west.followed).map(Upstream::delay).contains(Duration.ofMinutes(30));
  }

  @Test
  void aPromotionToAPassedTimeFencesNothing() {
    west.phase = StandbyProgress.Phase.PAST_TARGET;
    west.settings.put(UNTIL, west.now.toString());
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(60);
    assertThat(east.writable).isTrue();
    assertThat(west.status.get(StandbyProtocol.PROBLEM)).contains("already has commits after");
    assertThat(isRefused()).isTrue();
  }

  @Test
  void aFencedSetResumesWithoutTheOtherSetsLogs() {
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20);
    west.writable = true;
    run(5);
    east.archived = 9;
    east.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    run(20);
    assertThat(east.state().isSource()).isTrue();
    assertThat(east.applied).isZero();
    assertThat(west.writable).isFalse();
  }

  @Test
  void aHandoverDoesNotPromoteACopyOfTheStandby() {
    SimulatedUnit copy = unit("copy/west");
    copy.seedFrom(east);
    handOver(east, west);
    assertThat(west.state().isSource()).isTrue();
    west.writable = true;
    run(120);
    assertThat(copy.state().isSource()).isFalse();
    assertThat(copy.status.get(StandbyProtocol.PROBLEM)).contains("a prefix of its own");
  }

  @Test
  void aStandbyReportsWhetherItsSourceIsAlive() {
    assertThat(liveness()).isEqualTo(FollowerStatus.Liveness.ALIVE);
    east.reachesBucket = false;
    run(40);
    assertThat(liveness()).isEqualTo(FollowerStatus.Liveness.SILENT);
    west.reachesBucket = false;
    run(5);
    assertThat(liveness()).isEqualTo(FollowerStatus.Liveness.UNKNOWN);
  }

  @ParameterizedTest(name = "reaches the bucket: {0}")
  @ValueSource(booleans = {true, false})
  void aSetThatNamesAnotherStandbyIsPromotedOnlyOnceItNamesThePrimary(boolean reachesBucket) {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    west.settings.put(StandbyProtocol.SOURCE_SETTING, north.folder());
    run(5);
    west.restartAgent();
    west.reachesBucket = reachesBucket;
    west.settings.remove(StandbyProtocol.SOURCE_SETTING);
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(60);
    assertThat(west.state().isSource()).isFalse();
    assertThat(isRefused()).isTrue();
    west.poll.remove(StandbyProtocol.FORCED_EPOCH);
    run(5);
    assertThat(isRefused()).isFalse();
    assertThat(west.status.get(StandbyProtocol.PROBLEM))
        .contains("Set spec.standbyOf.source to " + east.folder());

    west.settings.put(StandbyProtocol.SOURCE_SETTING, east.folder());
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(60);
    assertThat(west.state().isSource()).isTrue();
    west.reachesBucket = true;
    run(10);
    assertThat(east.writable).isFalse();
  }

  @ParameterizedTest(name = "has served: {0}")
  @ValueSource(booleans = {true, false})
  void aSetThatNamesTheNewPrimaryCanReplaceIt(boolean hasServed) {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    north.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20);
    north.writable = hasServed;
    west.settings.put(StandbyProtocol.SOURCE_SETTING, north.folder());
    run(20);
    west.reachesBucket = !hasServed;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    run(60);
    assertThat(west.state().isSource()).isTrue();
  }

  @Test
  void aStandbyRemembersThatItsSourceWasReplaced() {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    north.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(60);
    west.restartAgent();
    west.reachesBucket = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(60);
    assertThat(west.state().isSource()).isFalse();
    assertThat(west.status.get(StandbyProtocol.PROBLEM))
        .contains("Set spec.standbyOf.source to " + north.folder());
  }

  @Test
  void aPendingMarkerDoesNotFenceTheNextSource() {
    SimulatedUnit north = unit("north");
    north.writable = true;
    west.reachesBucket = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(5);
    west.settings.put(StandbyProtocol.SOURCE_SETTING, north.folder());
    run(60);
    west.reachesBucket = true;
    run(20);
    assertThat(north.writable).isTrue();
    assertThat(east.writable).isFalse();
  }

  @Test
  void aLateMarkerDoesNotFenceASetThatWasPromotedMeanwhile() {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    west.reachesBucket = false;
    north.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20);
    north.writable = true;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    west.settings.put(StandbyProtocol.SOURCE_SETTING, north.folder());
    run(10);
    west.reachesBucket = true;
    run(60);
    assertThat(north.writable).isTrue();
    assertThat(west.state().isSource()).isFalse();
  }

  @Test
  void aSetThatWasFencedDuringAPendingSwitchoverFencesTheRealPrimary() {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    east.settings.put(StandbyProtocol.SOURCE_SETTING, west.folder());
    north.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20);
    north.writable = true;
    east.settings.remove(StandbyProtocol.SOURCE_SETTING);
    east.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    run(30);
    assertThat(east.state().isSource()).isTrue();
    assertThat(north.writable).isFalse();
  }

  @Test
  void aUnitThatMissedThePromotionOfItsSetIsFencedWithIt() {
    var late = new SimulatedUnit(volumes.resolve("late/west"), bucket);
    late.seedFrom(east);
    late.settings.remove(StandbyProtocol.SOURCE_SETTING);
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20);
    west.writable = true;
    east.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    run(20);
    late.archived = 9;
    units.add(late);
    run(5);
    assertThat(late.state().isFenced()).isTrue();
    assertThat(late.applied).isZero();
  }

  @Test
  void aSetThatResumesDoesNotOverlookAnotherOneThatHasResumed() {
    assertThat(
            TakeoverRules.isOvertaken(
                PrimaryClaim.withoutHandover(4, "east"),
                PrimaryClaim.withoutHandover(3, "west"),
                "north",
                StandbyState.fenced(3, "north")))
        .isTrue();
  }

  @ParameterizedTest(name = "by a switchover: {0}")
  @ValueSource(booleans = {true, false})
  void aRefusedPromotionOfADrilledStandbyDoesNotFenceTheNextSource(boolean isPlanned) {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    drill();
    if (isPlanned) {
      switchOver(east, north);
    } else {
      north.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
      run(20);
      north.writable = true;
    }
    west.poll.put(StandbyProtocol.FORCED_EPOCH, Long.toString(west.state().epoch()));
    run(20);
    west.settings.put(StandbyProtocol.SOURCE_SETTING, north.folder());
    run(60);
    assertThat(north.writable).isTrue();
    assertThat(west.state().isSource()).isFalse();
  }

  @Test
  void anOldSourceFencesALostSuccessorWhoseFolderHasAnOlderClaim() {
    SimulatedUnit north = unit("north");
    north.seedFrom(east);
    drill();
    switchOver(east, north);
    west.settings.put(StandbyProtocol.SOURCE_SETTING, north.folder());
    run(60);
    handOver(north, west);
    assertThat(west.state().isSource()).isTrue();
    units.remove(west);

    north.poll.put(StandbyProtocol.FORCED_EPOCH, Long.toString(north.state().epoch()));
    run(30);
    assertThat(north.state().isSource()).isTrue();
    units.add(west);
    run(15);
    assertThat(west.state().isFenced()).isTrue();
  }

  @Test
  void aNewVolumeOfAPromotedSetRenewsTheFence() {
    west.settings.remove(StandbyProtocol.SOURCE_SETTING);
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20);
    west.writable = true;
    run(5);
    units.remove(west);
    SimulatedUnit replacement = unit("new/west");
    replacement.settings.putAll(west.settings);
    replacement.writable = true;
    east.now = east.now.plus(Duration.ofDays(1));
    run(1);
    String claim =
        bucket.list("east/db_standby/claims/").getLast().replace(BackupManifest.NAME, "");
    assertThat(bucket.manifest(claim).orElseThrow().began()).isEqualTo(east.now.toString());
    assertThat(replacement.state().ownClaim(replacement.unit()).predecessor())
        .contains(east.folder());
  }

  @Test
  void aPromotionToATimeIsNotRefusedWhileThatTimeIsChecked() {
    west.settings.put(UNTIL, west.now.toString());
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    for (int second = 0; second < 20; second++) {
      run(1);
      assertThat(isRefused()).isFalse();
    }
    assertThat(west.state().isSource()).isTrue();
  }

  private boolean isRefused() {
    return StandbyCodec.decodeReply(west.status).isPromotionRefused();
  }

  /** Detaches west, and makes it a reseeded standby again. */
  private void drill() {
    detach();
    west.settings.put(DETACH, "false");
    run(15);
    west.reseed();
    run(90);
  }

  private void switchOver(SimulatedUnit from, SimulatedUnit to) {
    handOver(from, to);
    to.writable = true;
    run(10);
  }

  /** Ends before the successor has served, and so before it has published its own claim. */
  private void handOver(SimulatedUnit from, SimulatedUnit to) {
    from.settings.put(StandbyProtocol.SOURCE_SETTING, to.folder());
    to.settings.remove(StandbyProtocol.SOURCE_SETTING);
    run(15);
    StandbyReply ready = StandbyCodec.decodeReply(from.status);
    var claim =
        new PrimaryClaim(ready.nextEpoch().orElseThrow(), to.folder(), Optional.of("0"))
            .withSetId(ready.successorId());
    from.poll.putAll(
        StandbyCodec.encodePoll(new RuntimePoll(true, Optional.empty(), 0, Optional.of(claim))));
    run(10);
  }

  private FollowerStatus.Liveness liveness() {
    return StandbyCodec.decodeReply(west.status).follower().source();
  }

  private void detach() {
    west.settings.put(DETACH, "true");
    run(5);
    assertThat(west.state().isSource()).isTrue();
    west.writable = true;
    run(60);
  }

  private SimulatedUnit unit(String volume) {
    var unit = new SimulatedUnit(volumes.resolve(volume), bucket);
    unit.settings.putAll(StandbyCodec.encodeSetId(volume.replace('/', '-')));
    units.add(unit);
    return unit;
  }

  private void run(int seconds) {
    for (int second = 0; second < seconds; second++) {
      Instant now = east.now.plusSeconds(1);
      for (SimulatedUnit one : units) {
        one.now = now;
        one.runRound();
      }
    }
  }
}
