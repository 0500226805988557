package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.client.FakeSessions;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.standby.SetHistory;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A manifest that is damaged or not authenticated stops only the work that needs it. */
class RefusedBinlogsTest extends BinlogArchiveFixture implements AgentContext {
  @TempDir Path secret;

  @BeforeEach
  void mountKey() throws IOException {
    mountKey("A");
  }

  private void mountKey(String digit) throws IOException {
    Files.writeString(secret.resolve("encryptionKey"), digit.repeat(43) + "=");
  }

  @Test
  void aDamagedLinkStopsOnlyARecoveryThatNeedsIt() {
    damage(link(1));
    ArchivedBackup full = full(1);
    link(2);
    damage(link(3));

    assertThat(plan(full, 2).gtidsBeforePartial().count()).isEqualTo(4);
    assertThatThrownBy(() -> plan(full, 3)).hasMessageContainingAll("-0000000003-", "is damaged");
  }

  @Test
  void aLinkFromBeforeTheBackupNeedsNoKey() throws IOException {
    encrypt(link(1));
    mountKey("E");
    encrypt(link(2));

    assertThat(plan(full(1), 2).gtidsBeforePartial().count()).isEqualTo(4);
    assertThatThrownBy(() -> plan(full(0), 2)).hasMessageContaining("is encrypted with the key");
  }

  @Test
  void theAuditIgnoresADamagedLinkFromBeforeTheBackup() {
    damage(link(1));
    link(2);

    assertThat(archive.isComplete(full(1), archive.head().orElseThrow())).isTrue();
    assertThat(archive.isComplete(full(0), archive.head().orElseThrow())).isFalse();
  }

  @Test
  void aDamagedHeadOfAnEarlierGenerationHidesNoTransaction() {
    var old = new Place("backups", "shop/orders_logs/index/20260101T000000Z/20260101/");
    store.publish(old.prefix(), manifest(BinlogArchive.METHOD, 0));
    damage(old);
    link(1);

    var target = BinlogRecoveryTarget.parse("3e11fa47-71ca-11e1-9e33-c80aa9429562:3").orElseThrow();
    PointInTimePlan plan = plan(full(0), target);
    assertThat(plan.gtidsBeforePartial()).isNotEqualTo(plan.gtidsAtEnd());
  }

  @Test
  void aStandbyNeedsNoDayFromBeforeItsSeed() {
    link(1);
    damaged.addAll(store.list("shop/orders_logs/"));
    Place next = link(2);
    ArchivedBackup head = archive.head().orElseThrow();

    assertThat(archive.nextLinks(full(1).gtids(), head)).containsExactly(next);
    assertThatThrownBy(() -> archive.nextLinks(full(0).gtids(), head))
        .hasMessageContaining("is damaged");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUnverifiableHeadIsReplacedFromTheNewestBackup(boolean hasUnknownKey) throws IOException {
    link(1);
    if (hasUnknownKey) {
      encrypt(archive.head().orElseThrow().place());
      mountKey("E");
    }
    ArchivedBackup full = full(2);
    encrypt(full.place());
    LogArchiveSettings strict = settings(/* required= */ true);
    var globals = Map.of("super_read_only", "0", "gtid_executed", full.gtids().toString());

    try (var archiver =
        new BinlogArchiver(this, _ -> new ServerLogs(FakeSessions.withGlobals(globals)))) {
      archiver.runRound(strict);
    }

    ArchivedBackup head = new BinlogArchive(SET, strict.store(this)).head().orElseThrow();
    assertThat(head.gtids()).isEqualTo(full.gtids());
    assertThat(head.position(BinlogArchive.GENERATION))
        .isEqualTo(BinlogArchive.generationFrom(full.until()));
    assertThat(head.gaps()).hasSize(1);
  }

  @Test
  void aNewArchiveReportsTheTimeSinceTheOldestBackupAsAGap() {
    ArchivedBackup oldest = full(0);
    full(1);
    ArchivedBackup newest = full(2);
    var globals = Map.of("super_read_only", "0", "gtid_executed", newest.gtids().toString());

    try (var archiver =
        new BinlogArchiver(this, _ -> new ServerLogs(FakeSessions.withGlobals(globals)))) {
      archiver.runRound(settings(/* required= */ false));
    }

    assertThat(archive.head().orElseThrow().gaps())
        .containsExactly(new Gap(oldest.until(), newest.until()));
  }

  @Test
  void logBackupsContinueAfterADamagedOneAndANewFullBackup() {
    ArchivedBackup first = full(0);
    store.publish(SET.below("20261101").prefix(), manifest(BinlogBackup.NAME, 1));
    damage(SET.below("20261101"));
    ArchivedBackup newest = full(2);
    BackupArchive backups = BackupArchive.open(SET, store);

    assertThat(backups.archivedGtids(newest)).isEqualTo(first.gtids());
    assertThat(backups.hasGapBefore(newest.gtids(), newest)).isTrue();
  }

  @Test
  void theLogsOfARecreatedSetDoNotContinueThoseOfTheLostOne() {
    store.publish(SET.below("20261101").prefix(), manifest(BinlogBackup.NAME, 2));
    ArchivedBackup newest = full(3);
    BackupArchive backups = BackupArchive.open(SET, store);

    assertThat(backups.hasDivergedFrom(GtidSet.parse(""), newest)).isTrue();
    assertThat(backups.hasDivergedFrom(newest.gtids(), newest)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void plainLogsContinueAnAuthenticatedBackupOnlyIfTheSecretAllowsIt(boolean isContinuous)
      throws IOException {
    ArchivedBackup full = full(0);
    encrypt(full.place());
    if (isContinuous) {
      link(1);
    } else {
      store.publish(SET.below("20261101").prefix(), manifest(BinlogBackup.NAME, 1));
    }
    assertThatThrownBy(() -> plan(full, 1))
        .hasMessageContainingAll("not encrypted", "allowUnencryptedLogs");

    Files.writeString(secret.resolve("allowUnencryptedLogs"), "true\n");
    assertThat(plan(full, 1).gtidsBeforePartial().count()).isEqualTo(3);
  }

  private void damage(Place place) {
    damaged.add(place.prefix() + BackupManifest.NAME);
  }

  private void encrypt(Place place) {
    LogArchiveSettings settings = settings(/* required= */ false);
    BackupManifest plain = archive.read(place).manifest();
    settings
        .store(this)
        .publish(
            place.prefix(),
            new BackupManifest(
                plain.format(),
                plain.engine(),
                plain.version(),
                plain.method(),
                "shop",
                "orders",
                "orders-0",
                plain.began(),
                plain.ended(),
                plain.position(),
                plain.compression(),
                settings.encoding(this).keyId(),
                plain.objects()));
  }

  private PointInTimePlan plan(ArchivedBackup full, int day) {
    return plan(full, new BinlogRecoveryTarget.Time(START.plus(Duration.ofDays(day))));
  }

  private PointInTimePlan plan(ArchivedBackup full, BinlogRecoveryTarget target) {
    LogArchiveSettings settings = settings(/* required= */ false);
    ObjectStore verifying = settings.store(this);
    var context = settings.mountedSecret(this);
    var found =
        FoundBackup.of(
            full.place(),
            verifying.manifest(full.place().prefix()).orElseThrow(),
            verifying,
            context);
    return PointInTimePlan.find(found, SetHistory.alone(SET.toString()), target, "target", context);
  }

  private LogArchiveSettings settings(boolean required) {
    return BinlogArchiver.settingsOf(
        unit(
            Map.of(
                "BINLOG_ARCHIVE_DESTINATION",
                "s3://backups/",
                "BINLOG_ARCHIVE_ENCRYPTION",
                "AES256",
                "BINLOG_ARCHIVE_SECRET_MOUNT",
                secret.toString(),
                BackupManifest.REQUIRE_AUTHENTICATION_VARIABLE,
                String.valueOf(required))));
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return store;
  }

  @Override
  public Clock clock() {
    return Clock.fixed(START.plus(Duration.ofDays(3)), ZoneOffset.UTC);
  }

  @Override
  public Accounts accounts() {
    return _ -> Optional.empty();
  }

  @Override
  public ProcessRunner processes() {
    throw new UnsupportedOperationException();
  }
}
