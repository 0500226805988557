package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The set was promoted by force. It has its old source's segments 3 and 4, but not 5 to 7. */
class WalHistoryTest extends WalBucketFixture {
  private static final Place OLD = new Place("backups", "old/shop/pg/");
  private static final Place OWN = new Place("backups", "shop/pg/");
  private static final int SEGMENT_BYTES = 1 << 24;

  private BasePoint base;

  @BeforeEach
  void promote() {
    base = backUp(OLD, "0", 1, 3, minute(1));
    IntStream.rangeClosed(3, 7).forEach(segment -> archiveSegment(OLD, 1, segment));
    var release = new StandbyReply.Draft();
    release.dataUntil = Optional.of(minute(5));
    release.release = Optional.of(new StandbyReply.Release(0, minute(10), false, Map.of()));
    Optional<String> none = Optional.empty();
    publish(
        new PrimaryClaim(1, OWN.toString(), none, none, Optional.of(OLD.toString()), none),
        release.build());
    startTimeline(OWN, 12, 5, minute(10));
    archiveSegment(OWN, 12, 6);
  }

  @Test
  void neitherSetReplaysWhatTheOtherWroteAfterTheFork() {
    startTimeline(OLD, 23, 8, minute(20));
    List<String> promoted = List.of(name(1, 3), name(1, 4), name(12, 5), name(12, 6));

    assertThat(historyOf(OWN).replayPath(base).gap()).isEmpty();
    assertThat(historyOf(OWN).replayPath(base).names()).containsExactlyElementsOf(promoted);
    for (int minute : List.of(7, 15, 25)) {
      assertThat(historyOf(OWN).replayPath(base, minute(minute)).names())
          .containsExactlyElementsOf(promoted);
    }
    assertThat(historyOf(OLD).replayPath(base).names()).endsWith(name(1, 7), name(23, 8));
  }

  @Test
  void theAuditReportsWhatTheOtherSetHasDeleted() {
    backUp(OLD, "0", 1, 7, minute(8));
    assertThat(audit().advice()).isEmpty();
    backUp(OWN, "0", 12, 6, minute(12));
    assertThat(audit().earlierGaps()).isEmpty();
    assertThat(audit().start().time()).contains(minute(1));

    objects.keySet().removeIf(key -> key.contains(name(1, 4)));
    assertThat(audit().earlierGaps()).map(Gap::until).containsExactly(minute(12));

    bucket().remove(OLD.below(minute(1).toString()).prefix() + "data.tar");
    assertThat(audit().start())
        .isEqualTo(new ArchiveReport.Start(Optional.of(minute(12)), false, List.of()));
    assertThat(audit().earlierGaps()).isEmpty();
  }

  @Test
  void theAuditReportsTheTimeBeforeAReplacementsFirstBackup() {
    bucket().remove(StoredClaimCodec.claimsOf(OWN.prefix()));
    backUp(OWN, "9", 1, 3, minute(2));
    backUp(OWN, "0", 12, 6, minute(12));

    assertThat(audit().earlierGaps()).containsExactly(new Gap(minute(2), minute(12)));
  }

  @Test
  void theAuditReportsEachTimeInWhichArchivingWasOff() {
    objects.clear();
    IntStream.of(1, 3, 5, 7, 9, 11)
        .forEach(segment -> backUp(OWN, "0", 1, segment, minute(segment)));
    IntStream.of(3, 4, 5, 9, 10, 11).forEach(segment -> archiveSegment(OWN, 1, segment));

    assertThat(audit().earlierGaps())
        .map(Gap::until)
        .containsExactlyInAnyOrder(minute(3), minute(7), minute(9));
  }

  @Test
  void walThatIsStillBeingArchivedIsNoGap() {
    objects.clear();
    IntStream.of(3, 5, 7).forEach(segment -> backUp(OWN, "0", 1, segment, minute(segment)));
    archiveSegment(OWN, 1, 3);

    assertThat(audit().earlierGaps()).isEmpty();
  }

  @Test
  void aLaterRollbackMakesNoGapBetweenEarlierBackups() {
    objects.clear();
    backUp(OWN, "0", 1, 5, minute(1));
    archiveSegment(OWN, 1, 5);
    startTimeline(OWN, 2, 6, minute(2));
    backUp(OWN, "0", 2, 7, minute(3));
    archiveSegment(OWN, 2, 7);
    startTimeline(OWN, 3, 4, minute(4));
    backUp(OWN, "0", 3, 4, minute(5));

    assertThat(audit().earlierGaps()).map(Gap::until).containsExactly(minute(5));
  }

  @Test
  void anAuditsRequestsDoNotGrowWithTheBackups() {
    assertThat(requestsOfTwoAudits(720)).isEqualTo(requestsOfTwoAudits(8));
  }

  /** Leaves out the one reading of each manifest. All backups are within 4 GiB of WAL. */
  private List<Integer> requestsOfTwoAudits(int backups) {
    objects.clear();
    IntStream.range(0, backups).forEach(one -> backUp(OWN, "0", 1, 3 + one / 4, minute(one)));
    IntStream.rangeClosed(3, 3 + backups / 4).forEach(segment -> archiveSegment(OWN, 1, segment));
    var audit = new ArchiveAudit(settings, this, new KnownBaseBackups());
    requests = 0;
    audit.run(ready);
    int first = requests;
    audit.run(ready);
    return List.of(first - backups, requests - first);
  }

  @Test
  void anAuditBeforeTheSetsOwnClaimRecordsNoGap() {
    objects.keySet().removeIf(key -> key.contains(name(1, 4)));
    publish(PrimaryClaim.withoutHandover(2, OLD.toString()), StandbyReply.NONE);

    assertThat(audit().advice()).isNotEmpty();
    assertThat(objects.keySet()).noneMatch(key -> key.contains("/gaps/"));
  }

  private void publish(PrimaryClaim claim, StandbyReply release) {
    Place place =
        new Place("backups", StoredClaimCodec.claimsOf(OWN.prefix()))
            .below(Long.toString(claim.epoch()));
    BackupManifest stored = manifest("standby", StoredClaimCodec.encode(claim, release), "", "x");
    bucket()
        .publish(
            place.prefix(),
            ManifestAuthentication.sign(
                place, stored, Place.allKeys(settings.mountedSecret(this))));
  }

  private ArchiveAudit.Result audit() {
    return new ArchiveAudit(settings, this, new KnownBaseBackups()).run(ready);
  }

  private WalHistory historyOf(Place set) {
    SetHistory history = new SetHistories(bucket(), settings.mountedSecret(this)).read(set);
    return new WalHistory(history, "0", bucket());
  }

  private BasePoint backUp(Place set, String generation, int timeline, long segment, Instant time) {
    var point = new BasePoint(generation, timeline, segment * SEGMENT_BYTES, time, SEGMENT_BYTES);
    String prefix = set.below(time.toString()).prefix();
    objects.put(prefix + "data.tar", Optional.empty());
    bucket().publish(prefix, manifest(BaseBackups.METHOD, point.position(), "", "data.tar"));
    return point;
  }

  private void startTimeline(Place set, int timeline, int segment, Instant time) {
    var history = new TimelineHistory(timeline, "1\t0/%d000000\tpromoted\n".formatted(segment));
    Map<String, String> position =
        Map.of(WalArchive.HISTORY, history.text(), WalArchive.PROMOTED, time.toString());
    var wal = new WalArchive(set, "0", bucket());
    wal.publish(history.name(), manifest("wal", position, "", "x"));
    wal.markPrimaryTimeline(history.name(), manifest("wal", position, "", "x"));
    archiveSegment(set, timeline, segment);
  }

  private void archiveSegment(Place set, int timeline, int segment) {
    var wal = new WalArchive(set, "0", bucket());
    String name = name(timeline, segment);
    objects.put(wal.group(name).prefix() + name + ".a", Optional.empty());
    wal.publish(name, manifest("wal", Map.of(), "", name + ".a"));
  }

  private ObjectStore bucket() {
    return settings.store(this);
  }

  private static String name(int timeline, int segment) {
    return WalReplayPath.segmentName(timeline, segment, SEGMENT_BYTES);
  }

  private static Instant minute(int minute) {
    return Instant.ofEpochSecond(60L * minute);
  }
}
