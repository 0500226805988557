package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The volume of a server that is writing its third segment, and an in-memory bucket. */
abstract class WalBucketFixture implements AgentContext {
  static final String CURRENT = "000000010000000000000003";

  /** An object without a value is not a valid manifest. */
  final Map<String, Optional<BackupManifest>> objects = new ConcurrentSkipListMap<>();

  int requests;

  @TempDir Path secret;
  LogArchiveSettings settings;
  ReadyWal ready;
  WalArchive archive;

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

  static BackupManifest manifest(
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
              requests++;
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
                case "remove" -> objects.keySet().removeIf(one -> one.startsWith(prefix));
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
