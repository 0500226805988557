package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests archives with more WAL than a test could write. Only their manifests are read. */
class WalArchiveTest {
  private final Map<String, Object> manifests = new TreeMap<>();
  private final WalArchive shelf =
      new WalArchive(Place.of("set", "s3://backups/shop/pg/"), "life", store());

  private boolean isWriteOnce;
  private Instant writeTime = Instant.EPOCH;

  private ObjectStore store() {
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ObjectStore.class},
            (_, method, given) -> {
              String prefix = (String) given[0];
              return switch (method.getName()) {
                case "publish" -> {
                  if (isWriteOnce && manifests.containsKey(prefix + BackupManifest.NAME)) {
                    throw PluginException.user("RetentionPolicyNotMet");
                  }
                  yield manifests.put(prefix + BackupManifest.NAME, given[1]);
                }
                case "manifest" -> Optional.ofNullable(manifests.get(prefix + BackupManifest.NAME));
                case "list" ->
                    manifests.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
                case "remove" -> manifests.keySet().removeIf(key -> key.startsWith(prefix));
                default -> throw new UnsupportedOperationException(method.getName());
              };
            });
  }

  private void archive(String name, String content) {
    archive(name, content, Map.of());
  }

  private BackupManifest archive(String name, String content, Map<String, String> position) {
    var object = new StoredObject(name + ".object", 1, "", 1, content.repeat(64));
    var manifest =
        new BackupManifest(
            1,
            "postgresql",
            "17.10",
            "wal",
            "",
            "",
            "",
            "",
            writeTime.toString(),
            position,
            Encoding.Compression.ZSTD,
            "",
            List.of(object));
    manifests.put(shelf.group(name).prefix() + name + ".object", "");
    shelf.publish(name, manifest);
    return manifest;
  }

  private void open(String name, String content, String history) {
    shelf.markPrimaryTimeline(name, archive(name, content, Map.of(WalArchive.HISTORY, history)));
  }

  private WalReplayPath from(String lsn) {
    return shelf.replayPath(new BasePoint("life", 1, BasePoint.lsn(lsn), Instant.EPOCH, 16 << 20));
  }

  @Test
  void aManifestWithoutItsObjectIsAGap() {
    List<String> names = List.of("000000010000000000000004", "000000010000000000000003");
    names.forEach(name -> archive(name, "a"));

    for (String name : names) {
      assertThat(shelf.has(name)).isTrue();
      manifests.keySet().removeIf(key -> key.endsWith(name + ".object"));
      assertThat(shelf.has(name)).isFalse();
      assertThat(from("0/3000028").gap().orElse("")).contains(name + " is missing");
    }
  }

  @Test
  void findsAGapOfAnyLength() {
    archive("000000010000000000000003", "a");
    archive("000000010000000900000000", "a");

    assertThat(from("0/3000028").gap().orElseThrow()).contains("000000010000000000000004");
  }

  @Test
  void sameFileTwiceIsOneAndAnotherReplacesNothing() {
    archive("000000010000000000000003", "a");
    archive("000000010000000000000003", "a");
    assertThat(from("0/3000028").files()).isOne();

    archive("000000010000000000000003", "b");
    assertThat(from("0/3000028").gap().orElseThrow()).contains("different WAL");
  }

  @Test
  void twoTimelinesOfOneNumberAreAGapWhereTheFirstBegins() {
    List.of(
            "000000010000000000000003",
            "000000010000000000000004",
            "000000020000000000000004",
            "000000020000000000000005")
        .forEach(name -> archive(name, "a"));
    open("00000002.history", "a", "1\t0/4000100\twhy\n");
    assertThat(from("0/3000028").gap()).isEmpty();

    archive("00000002.history", "b", Map.of(WalArchive.HISTORY, "1\t0/5000100\twhy\n"));
    assertThat(from("0/3000028").gap().orElseThrow()).contains("each started a timeline 2");
    assertThat(from("0/3000028").names()).containsExactly("000000010000000000000003");
  }

  @Test
  void timelineOfAStandbyPromotedByHandIsNotFollowedAndIsAGapUntilASwitchover() {
    List.of(
            "000000010000000000000003",
            "000000010000000000000004",
            "000000010000000000000005",
            "000000020000000000000004")
        .forEach(name -> archive(name, "a"));
    archive("00000002.history", "a", Map.of(WalArchive.HISTORY, "1\t0/4000100\twhy\n"));
    for (String backup : List.of("0/3000028", "0/5000028")) {
      assertThat(from(backup).lastName()).isEqualTo("000000010000000000000005");
      assertThat(from(backup).gap()).contains("timeline 2 " + WalArchive.UNKNOWN_TIMELINE);
    }

    open("00000003.history", "a", "1\t0/6000100\twhy\n");
    archive("000000030000000000000006", "a");
    assertThat(from("0/3000028").files()).isEqualTo(4);
    assertThat(from("0/3000028").gap()).isEmpty();
  }

  @Test
  void historyFileWithoutAnyWalOfItsTimelineIsNoGap() {
    archive("000000010000000000000003", "a");
    archive("00000005.history", "a", Map.of(WalArchive.HISTORY, "1\t0/3000100\trestore\n"));

    assertThat(from("0/3000028").files()).isOne();
    assertThat(from("0/3000028").gap()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"7-ab", "7-ab-cd"})
  void archiveWithoutABackupIsRemovedOnlyOnceItIsNoLongerInUse(String generation) {
    var set = Place.of("set", "s3://backups/shop/pg/");
    var base = new BasePoint(generation, 1, 0, Instant.EPOCH, 16 << 20);
    BackupManifest backup = archive("000000010000000000000003", "a", base.position());
    var serving = new WalArchive(set, base.generation(), store());
    serving.publish("000000010000000000000003", backup);
    manifests.put(serving.place().prefix() + "0000000100000000/000000010000000000000003.a", "");

    var inUse = new ArchivePruner(set, store(), _ -> true, Instant.EPOCH);
    assertThat(inUse.afterRemoving(backup)).isTrue();
    inUse.pruneKept();
    assertThat(serving.has("000000010000000000000003")).isTrue();

    new ArchivePruner(set, store(), _ -> false, Instant.EPOCH).pruneKept();
    assertThat(manifests.keySet()).isNotEmpty().noneMatch(key -> key.contains(base.generation()));
  }

  @Test
  void pruningKeepsWhatAStandbyNeedsUpToALimit() {
    var set = Place.of("set", "s3://backups/shop/pg/");
    String needed = "000000010000000100000003";
    var serving = new WalArchive(set, "7", store());
    serving.publish(needed, archive(needed, "a", Map.of()));
    manifests.put(serving.group(needed).prefix() + needed + ".a", "");
    BackupManifest backup =
        withoutObjects(
            BaseBackups.METHOD,
            new BasePoint("7", 1, 2L << 32, Instant.EPOCH, 16 << 20).position());
    store().publish("shop/pg/newest/", backup);
    store()
        .publish(
            "shop/pg_standby/standbys/west-0/",
            withoutObjects(
                "standby",
                Map.of(
                    "position",
                    "1/3000000",
                    "dataUntil",
                    Instant.EPOCH.toString(),
                    "epoch",
                    "0",
                    "requestedAt",
                    "-1")));

    new ArchivePruner(set, store(), _ -> true, Instant.EPOCH).afterRemoving(backup);
    assertThat(serving.has(needed)).isTrue();
    var later = new ArchivePruner(set, store(), _ -> true, Instant.EPOCH.plus(Duration.ofDays(15)));
    store().publish("shop/pg_standby/claims/1/", withoutObjects("standby", Map.of()));
    var second = new BasePoint("7", 1, 3L << 32, Instant.EPOCH, 16 << 20);
    later.afterRemoving(withoutObjects(BaseBackups.METHOD, second.position()));
    assertThat(serving.has(needed)).as("between a switchover and the first backup").isTrue();
    later.afterRemoving(backup);
    assertThat(serving.has(needed)).isFalse();
  }

  private static BackupManifest withoutObjects(String method, Map<String, String> position) {
    return new BackupManifest(
        1,
        "postgresql",
        "17.10",
        method,
        "",
        "",
        "",
        Instant.EPOCH.toString(),
        "",
        position,
        Encoding.Compression.NONE,
        "",
        List.of());
  }

  @Test
  void backupOnTheHighestTimelineNeedsNobodyToHaveOpenedIt() {
    archive("00000002.history", "a", Map.of(WalArchive.HISTORY, "1\t0/4000100\twhy\n"));
    archive("000000020000000000000004", "a");

    var base = new BasePoint("life", 2, BasePoint.lsn("0/4000200"), Instant.EPOCH, 16 << 20);
    assertThat(shelf.replayPath(base).files()).isOne();
    assertThat(shelf.replayPath(base).gap()).isEmpty();
  }

  @Test
  void onlyAServerThatUpmDidNotPromoteStillHasAnUpstream(@TempDir Path data) throws IOException {
    var ready = new ReadyWal(data);
    assertThat(ready.hasPrimaryConninfo()).isFalse();
    Files.writeString(data.resolve("postgresql.auto.conf"), "primary_conninfo = 'host=a'\n");
    assertThat(ready.hasPrimaryConninfo()).isTrue();
    Files.writeString(data.resolve("postgresql.auto.conf"), "primary_conninfo = ''\n");
    assertThat(ready.hasPrimaryConninfo()).isFalse();
  }

  @Test
  void removesOnlyWhatEndsBeforeTheOldestBackup() {
    List.of("0000000100000000000000FF", "000000010000000100000000", "000000010000000100000001")
        .forEach(name -> archive(name, "a"));

    shelf.removeBefore(BasePoint.lsn("0/FFFFFFF8"));
    assertThat(from("0/FFFFFFF8").files()).isEqualTo(3);

    shelf.removeBefore(BasePoint.lsn("1/0"));
    assertThat(from("1/0").files()).isEqualTo(2);
    assertThat(manifests.keySet()).noneMatch(key -> key.contains("0000000100000000/"));
  }

  @Test
  void aTimeBeforeARollbackFollowsTheAbandonedHistory() {
    var base = new BasePoint("life", 1, BasePoint.lsn("0/3000028"), Instant.EPOCH, 16 << 20);
    Instant promoted = Instant.parse("2026-11-22T14:00:00Z");
    shelf.markPrimaryTimeline(
        "00000002.history",
        archive(
            "00000002.history",
            "a",
            Map.of(
                WalArchive.HISTORY,
                "1\t0/3000100\tpromoted\n",
                WalArchive.PROMOTED,
                promoted.toString())));
    archive("000000020000000000000003", "a");
    archive("000000010000000000000003", "a");
    assertThat(shelf.replayPath(base, promoted.minusSeconds(1)).lastName())
        .isEqualTo("000000020000000000000003");

    archive("000000010000000000000004", "a");
    assertThat(shelf.replayPath(base, promoted.minusSeconds(1)).lastName())
        .isEqualTo("000000010000000000000004");
    assertThat(shelf.replayPath(base, promoted).lastName()).isEqualTo("000000020000000000000003");
  }

  @Test
  void aWriteOnceBucketKeepsAnEarlierCopyOnlyIfItsObjectExists() {
    isWriteOnce = true;
    String name = "000000010000000000000003";
    BackupManifest manifest = archive(name, "a", Map.of());
    var ofNextBatch = new WalArchive(Place.of("set", "s3://backups/shop/pg/"), "life", store());

    ofNextBatch.publish(name, manifest);
    assertThat(from("0/3000028").files()).isOne();

    manifests.keySet().removeIf(key -> key.endsWith(".object"));
    assertThatThrownBy(() -> ofNextBatch.publish(name, manifest))
        .hasMessage("RetentionPolicyNotMet");
  }

  @Test
  void anArchiveWithAnOldIndexEntryIsStillInUse() {
    archive("000000010000000000000003", "a");
    writeTime = writeTime.plusSeconds(7200);
    archive("000000010000000000000004", "a");

    assertThat(shelf.lastWrite()).contains(writeTime);
  }

  @Test
  void aTimelineStaysTakenAfterItsHistoryFileHasExpired() {
    archive("000000030000000000000003", "a");

    assertThat(shelf.highestTimeline()).isEqualTo(3);
    assertThat(
            shelf
                .replayPath(
                    new BasePoint("life", 3, BasePoint.lsn("0/3000028"), Instant.EPOCH, 16 << 20))
                .gap())
        .isEmpty();
  }

  @Test
  void recordsOfTimelinesUpToTheBackupAreNotRead() {
    shelf.markPrimaryTimeline("00000002.history", archive("00000002.history", "a", Map.of()));
    manifests.replaceAll((_, _) -> "refused, because 0.3.0 wrote it");
    archive("000000020000000000000003", "b");

    var base = new BasePoint("life", 2, 3L << 24, Instant.EPOCH, 1 << 24);
    assertThat(shelf.replayPath(base, Instant.EPOCH).files()).isOne();
  }
}
