package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.backup.BaseFiles;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standalone server is writing its third segment, and its bucket has objects that UPM didn't
 * write.
 */
class RefusedWalTest implements AgentContext {
  private static final String CURRENT = "000000010000000000000003";

  /** An object without a value is not a valid manifest. */
  private final Map<String, Optional<BackupManifest>> objects = new ConcurrentSkipListMap<>();

  @TempDir Path secret;
  private LogArchiveSettings settings;
  private ReadyWal ready;
  private WalArchive archive;

  @BeforeEach
  void createVolume(@TempDir Path root) throws IOException {
    Files.writeString(secret.resolve("encryptionKey"), "A".repeat(43) + "=");
    var instance =
        new Instance(
            new Instance.Identity("shop", "pg", "pg-0", 0, "host"),
            EngineVersion.parse("17.10"),
            "",
            new Limits(0, 0),
            new Layout(root, root, root, Map.of()),
            Map.of(
                ArchiveSettings.DESTINATION,
                "s3://backups/",
                "WAL_ENCRYPTION",
                "AES256",
                "WAL_SECRET_MOUNT",
                secret.toString()),
            Map.of(),
            List.of());
    settings = ArchiveSettings.of(instance);
    ready = ReadyWal.of(instance);
    Files.createDirectories(ready.file("archive_status"));
    Files.write(
        Files.createDirectories(ready.data().resolve("global")).resolve("pg_control"),
        new byte[Long.BYTES]);
    ByteBuffer header = ByteBuffer.allocate(40).order(ByteOrder.nativeOrder());
    Files.write(
        ready.file(CURRENT), header.putInt(4, 1).putLong(8, 3L << 24).putInt(32, 1 << 24).array());
    archive = new WalArchive(settings.backupLocation(), "0", settings.store(this));
  }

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
        .contains("has no base backup of this data", "take a physical-backup");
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

  private static BackupManifest manifest(
      String method, Map<String, String> position, String keyId, String object) {
    String time = Instant.EPOCH.toString();
    return new BackupManifest(
        BackupManifest.FORMAT,
        "postgresql",
        "17.10",
        method,
        "shop",
        "pg",
        "pg-0",
        time,
        time,
        position,
        Encoding.Compression.NONE,
        keyId,
        List.of(new StoredObject(object, 1, "", 1, "a".repeat(64))));
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return (ObjectStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ObjectStore.class},
            (_, method, given) -> {
              String prefix = (String) given[0];
              String key = prefix + BackupManifest.NAME;
              return switch (method.getName()) {
                case "publish" -> objects.put(key, Optional.of((BackupManifest) given[1]));
                case "manifest" ->
                    Optional.ofNullable(objects.get(key))
                        .map(found ->
                            found.orElseThrow(() -> PluginException.user(key + " is damaged")));
                case "list" ->
                    objects.keySet().stream().filter(one -> one.startsWith(prefix)).toList();
                default -> throw new UnsupportedOperationException(method.getName());
              };
            });
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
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
