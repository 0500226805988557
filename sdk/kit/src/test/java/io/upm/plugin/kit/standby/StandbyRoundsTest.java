package io.upm.plugin.kit.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.MemoryBucket;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.StandbyProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandbyRoundsTest {
  private final MemoryBucket bucket = new MemoryBucket();
  private SimulatedUnit east;
  private SimulatedUnit west;
  @TempDir Path volumes;

  @BeforeEach
  void pair() {
    east = new SimulatedUnit(volumes.resolve("east"), bucket);
    west = new SimulatedUnit(volumes.resolve("west"), bucket);
    east.writable = true;
    west.seedFrom(east);
    run(10, east, west);
  }

  @Test
  void aStandbyIsNeverPromotedWithoutAHandoverOrTheUser() {
    west.settings.remove(StandbyProtocol.SOURCE_SETTING);
    run(60, east, west);
    assertThat(east.status).doesNotContainKey(StandbyProtocol.NEXT_EPOCH);

    run(120, west);
    assertThat(west.state().isSource()).isFalse();
  }

  @Test
  void aSourceDoesNotHandOverToASetThatHasGoneSilent() {
    requestSwitchover(east, west);
    assertThat(east.status).containsEntry(StandbyProtocol.NEXT_EPOCH, "1");

    run(30, east);
    assertThat(east.status).doesNotContainKey(StandbyProtocol.NEXT_EPOCH);
  }

  @Test
  void afterASwitchoverBothSetsHaveOneHistoryAndOneRecoveryWindow() {
    handOver(east, west);
    run(10, east, west);
    west.writable = true;
    west.health = west.health.withFact(Health.RESTORABLE_UNTIL, "now oldest=2026-12-01T00:00:00Z");
    run(60, east, west);

    assertThat(historyOf(west).folders()).containsExactly(east.folder(), west.folder());
    assertThat(historyOf(east).terms()).isEqualTo(historyOf(west).terms());
    assertThat(east.relayedWindow().orElseThrow())
        .matches("now inherited=2026-12-01T00:00:00Z elsewhere=2027.*,now");
    run(40, east);
    assertThat(east.relayedWindow()).isEmpty();
  }

  @Test
  void onlyThePromotedSetsHistoryCrossesAForcedPromotion() throws IOException {
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(15, west, east);
    west.writable = true;
    run(5, west);

    assertThat(historyOf(west).folders()).containsExactly(east.folder(), west.folder());
    assertThat(historyOf(east).crossesFolders()).isFalse();
    west.addKey("encryptionKey", 1);
    assertThat(historyOf(west).crossesFolders()).as("with unauthenticated claims").isFalse();
  }

  private SetHistory historyOf(SimulatedUnit set) {
    return new SetHistories(bucket, set.unit().context()).read(set.unit().folder());
  }

  @Test
  void aDivergedSuccessorSaysWhyItDoesNotTakeOver() {
    east.applied = 7;
    handOver(east, west);
    west.phase = StandbyProgress.Phase.DIVERGED;
    run(10, east, west);
    assertThat(west.status.get(StandbyProtocol.PROBLEM)).contains("can't take over");
  }

  @Test
  void aSuccessorWaitsForTheFinalPosition() {
    east.applied = 7;
    handOver(east, west);
    run(120, east, west);
    assertThat(west.state().isSource()).isFalse();

    west.applied = 7;
    run(1, west);
    assertThat(west.state().isSource()).isTrue();
  }

  @Test
  void oldClaimsPromoteNobodyWhileAgentsRestartAndTheBucketFails() {
    var random = new Random(1);
    for (int epoch = 1; epoch <= 6; epoch++) {
      SimulatedUnit from = epoch % 2 == 1 ? east : west;
      SimulatedUnit to = epoch % 2 == 1 ? west : east;
      handOver(from, to);
      for (int step = 0; step < 60; step++) {
        SimulatedUnit one = random.nextBoolean() ? from : to;
        if (random.nextInt(3) == 0) {
          one.restartAgent();
        }
        one.reachesBucket = random.nextBoolean();
        run(1, one);
        one.reachesBucket = true;
        assertThat(from.state().isSource() && to.state().isSource()).isFalse();
      }
      assertThat(to.state().isSource()).isTrue();
      assertThat(to.state().epoch()).isEqualTo(epoch);
      to.writable = true;
    }
  }

  @Test
  void aRunningSourceIsFencedBeforeAForcedPromotionEnds() {
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(5, west, east);
    assertThat(east.writable).isFalse();
    assertThat(west.state().isSource()).isFalse();

    run(10, west, east);
    assertThat(west.state().isSource()).isTrue();
    assertThat(east.state().role()).isEqualTo(StandbyReply.Role.FENCED);
  }

  @Test
  void aPromotionWithoutTheBucketFencesTheSourceLater() {
    west.reachesBucket = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(25, west);
    assertThat(west.state().isSource()).isFalse();
    run(15, west);
    assertThat(west.state().isSource()).isTrue();

    west.restartAgent();
    west.reachesBucket = true;
    run(3, west, east);
    assertThat(east.writable).isFalse();
  }

  @Test
  void aForcedPromotionAppliesOnlyOnce() {
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(15, west, east);
    west.writable = true;
    east.poll.put(StandbyProtocol.FORCED_EPOCH, "1");
    run(60, west, east);

    assertThat(east.state().isSource()).isTrue();
    assertThat(west.state().isSource()).isFalse();
    assertThat(west.writable).isFalse();
  }

  @Test
  void aSourceThatReturnsWithoutItsVolumesIsFenced() {
    handOver(east, west);
    run(5, east, west);
    east = new SimulatedUnit(volumes.resolve("new/east"), bucket);
    east.writable = true;

    run(5, east);
    assertThat(east.writable).isFalse();

    bucket.remove("east/db_standby/");
    east = new SimulatedUnit(volumes.resolve("unrelated/east"), bucket);
    east.writable = true;
    run(5, east);
    assertThat(east.writable).isTrue();
  }

  @Test
  void aSlowServerDoesNotMakeAPromotionGiveUpTheArchive() {
    west.archived = 9;
    west.serverIsUp = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(60, west);
    west.serverIsUp = true;
    run(5, west);

    assertThat(StandbyCodec.encodeReply(west.state().release()))
        .containsEntry(StandbyProtocol.POSITION, "9");
  }

  @Test
  void aForcedPromotionLeavesTimeToAddAMissingKey() {
    west.archived = 9;
    west.hasKey = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(300, west);
    assertThat(west.status.get(StandbyProtocol.PROBLEM))
        .contains("another key", "2027-01-01T00:10:11Z");

    west.hasKey = true;
    run(2, west);
    assertThat(StandbyCodec.encodeReply(west.state().release()))
        .containsEntry(StandbyProtocol.POSITION, "9")
        .doesNotContainKey(StandbyProtocol.INCOMPLETE);
  }

  @Test
  void aLostKeyDoesNotPreventAForcedPromotion() {
    west.hasKey = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(605, west);
    assertThat(StandbyCodec.encodeReply(west.state().release()))
        .containsKey(StandbyProtocol.INCOMPLETE);
  }

  @Test
  void aDivergedUnitReportsThatItLacksLogs() {
    west.phase = StandbyProgress.Phase.DIVERGED;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(15, west);
    assertThat(StandbyCodec.encodeReply(west.state().release()))
        .containsKey(StandbyProtocol.INCOMPLETE);
  }

  @Test
  void aSourcePollsFasterOnlyOnceItsStandbyAsksToTakeOver() {
    Duration usual = east.pause;
    east.settings.put(StandbyProtocol.SOURCE_SETTING, west.folder());
    run(15, east, west);
    assertThat(east.pause).isEqualTo(usual);

    requestSwitchover(east, west);
    assertThat(east.pause).isLessThan(usual);
    assertThat(west.status).containsEntry(StandbyProtocol.PROMOTION, "agreed");
  }

  @Test
  void aSourceHasTimeToFenceItselfAfterALateMarker() {
    west.reachesBucket = false;
    west.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(20, west);
    west.reachesBucket = true;
    run(5, west);

    assertThat(west.state().isSource()).isFalse();
  }

  @Test
  void aRefusedPromotionDoesNotApplyToTheNextSource() {
    var third = new SimulatedUnit(volumes.resolve("third"), bucket);
    third.seedFrom(east);
    handOver(east, west);
    run(5, east, west);
    west.writable = true;
    third.poll.put(StandbyProtocol.FORCED_EPOCH, "0");
    run(5, west, third);
    assertThat(third.status.get(StandbyProtocol.PROBLEM))
        .endsWith("Set spec.standbyOf.source to " + west.folder());

    third.settings.put(StandbyProtocol.SOURCE_SETTING, west.folder());
    run(20, west, third);
    assertThat(west.writable).isTrue();
    assertThat(third.status).doesNotContainKey(StandbyProtocol.PROBLEM);
  }

  @Test
  void retentionKeepsAStandbysLogsUpToALimit() {
    west.applied = 5;
    run(40, east, west);
    var records = new StandbyRecords(east.unit().ownRecords());

    assertThat(records.retainedStandbys(east.now.plus(Duration.ofDays(13))))
        .extracting(StandbyHeartbeat::position)
        .containsExactly("5");
    assertThat(records.retainedStandbys(east.now.plus(Duration.ofDays(14)))).isEmpty();
  }

  @Test
  void aWrongFolderEngineVersionOrKeyGetsOneMessage() {
    assertThatThrownBy(this::prepareSeed)
        .hasMessageContaining("s3://bucket/east/db/ has no backup");

    bucket.publish("east/db/backup/", east.unit().manifest(east.now, Map.of(), "k1", List.of()));
    assertThatThrownBy(this::prepareSeed).hasMessageContaining("is encrypted with the key k1");
    west.version = "2.0";
    assertThatThrownBy(this::prepareSeed)
        .hasMessageContaining("runs version 1.0, which version 2.0 can't follow");
    west.engine = "other";
    assertThatThrownBy(this::prepareSeed)
        .hasMessageContaining("is a set of acme, but this set runs other");
  }

  @Test
  void aUnitThatRestartsWithoutTheBucketKeepsStreamingAndKnowsItsSource() {
    west.settings.put(StandbyProtocol.ADDRESS_SETTING, "east:5432");
    east.description = Map.of("events", "some");
    run(15, east, west);
    east.description = Map.of();
    run(15, east, west);

    west.reachesBucket = false;
    west.restartAgent();
    run(1, west);

    assertThat(west.followed.flatMap(Upstream::address))
        .map(Upstream.Address::host)
        .contains("east");
    assertThat(west.followed.flatMap(Upstream::report))
        .map(report -> report.value("events"))
        .contains("some");
    assertThat(west.status).containsKey(StandbyProtocol.DATA_UNTIL);
  }

  private void prepareSeed() {
    var _ = new StandbySeeder(west.unit(), west.unit().desired().orElseThrow()).prepare();
  }

  private void requestSwitchover(SimulatedUnit from, SimulatedUnit to) {
    from.settings.put(StandbyProtocol.SOURCE_SETTING, to.folder());
    to.settings.remove(StandbyProtocol.SOURCE_SETTING);
    run(15, from, to);
  }

  /** Does what the source's runtime does. */
  private void handOver(SimulatedUnit from, SimulatedUnit to) {
    requestSwitchover(from, to);
    from.writable = false;
    from.poll.putAll(
        Map.of(
            StandbyProtocol.HANDOVER_EPOCH,
            Objects.requireNonNull(from.status.get(StandbyProtocol.NEXT_EPOCH)),
            StandbyProtocol.PEER,
            to.folder(),
            StandbyProtocol.POSITION,
            Long.toString(from.applied)));
  }

  private void run(int seconds, SimulatedUnit... running) {
    for (int second = 0; second < seconds; second++) {
      west.now = west.now.plusSeconds(1);
      east.now = west.now;
      for (SimulatedUnit one : running) {
        one.now = west.now;
        one.runRound();
      }
    }
  }
}
