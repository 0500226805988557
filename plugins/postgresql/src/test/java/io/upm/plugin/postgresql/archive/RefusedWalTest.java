package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.backup.BaseFiles;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standalone server is writing its third segment, and its bucket has objects that UPM didn't
 * write.
 */
class RefusedWalTest extends WalBucketFixture {
  @ParameterizedTest
  @ValueSource(strings = {"", "-x", "-0123456789abcdef"})
  void onlyAVerifiedFileStartsANewGeneration(String suffix) {
    backUp(1);
    addEmptyManifest("index/00000001000000FF");
    addEmptyManifest("00000001000000FF/00000001000000FF00000001" + suffix);
    new RollbackGuard(this).checkEndOfArchive(settings, ready);
    assertThat(ArchiveGeneration.of(ready.data())).isEqualTo("0");

    archivePlain(CURRENT);
    new RollbackGuard(this).checkEndOfArchive(settings, ready);
    assertThat(ArchiveGeneration.of(ready.data())).startsWith("0-");
    assertThat(new ArchiveAudit(settings, this, new KnownBaseBackups()).run(ready).advice())
        .contains("has no base backup of this data", "take a physical-backup, or wait if");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "index/x",
        "timelines/x",
        "opened/x",
        "index/0000FFFF00000000",
        "0000000100000000/x"
      })
  void aStrayFolderIsNeitherATimelineNorAFile(String folder) {
    archivePlain(CURRENT);
    addEmptyManifest(folder);

    archive.removeBefore(0);
    assertThat(archive.highestTimeline()).isOne();
    assertThat(archive.replayPath(backUp(1).point()).gap()).isEmpty();
  }

  @Test
  void aDamagedMarkStillReportsItsGap() {
    BaseBackups.Entry marked = backUp(1);
    addEmptyManifest("gaps/1000");
    addEmptyManifest("gaps/x");

    archive.recordedGaps().mark(marked);
    assertThat(archive.recordedGaps().read(Stream.of(marked, backUp(2))))
        .containsExactly(new Gap(Instant.ofEpochSecond(1), Instant.ofEpochSecond(2)));
  }

  @Test
  void aFailedAuditIsNotReportedAsAFailedUpload() {
    objects.put(backUp(1).place().prefix() + BackupManifest.NAME, Optional.empty());
    try (var archiver = new WalArchiver(this)) {
      archiver.update(settings.instance());
      await().until(() -> !archiver.lastFailure().isEmpty());

      assertThat(archiver.lastFailure())
          .contains("is damaged")
          .doesNotContain("filling the volume");
    }
  }

  @Test
  void plainWalContinuesAnAuthenticatedBackupOnlyIfTheSecretAllowsIt() throws IOException {
    BaseBackups.Entry base = backUp(1);
    archivePlain(CURRENT);
    var context = settings.mountedSecret(this);
    var files =
        BaseFiles.of(
            FoundBackup.of(base.place(), base.manifest(), settings.store(this), context), context);
    assertThatThrownBy(() -> files.wal(/* set= */ null, context).file(CURRENT, context))
        .hasMessageContainingAll("not encrypted", "allowUnencryptedLogs");

    Files.writeString(secret.resolve("allowUnencryptedLogs"), "true");
    assertThat(files.wal(/* set= */ null, context).file(CURRENT, context).bytes()).isOne();
  }

  private void addEmptyManifest(String folder) {
    objects.put(archive.place().below(folder).prefix() + BackupManifest.NAME, Optional.empty());
  }

  private void archivePlain(String name) {
    objects.put(archive.group(name).prefix() + name + ".a", Optional.empty());
    archive.publish(name, manifest("wal", Map.of(), /* keyId= */ "", name + ".a"));
  }

  private BaseBackups.Entry backUp(int second) {
    Place place = settings.backupLocation().below("backup-" + second);
    var point = new BasePoint("0", 1, 3L << 24, Instant.ofEpochSecond(second), 1 << 24);
    ObjectStore store = settings.store(this);
    store.publish(
        place.prefix(),
        manifest(
            BaseBackups.METHOD, point.position(), settings.encoding(this).keyId(), "data.tar"));
    return new BaseBackups.Entry(place, store.manifest(place.prefix()).orElseThrow());
  }
}
