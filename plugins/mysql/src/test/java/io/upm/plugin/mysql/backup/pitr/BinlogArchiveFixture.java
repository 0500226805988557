package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A set's backups and binary logs in an in-memory object store. */
abstract class BinlogArchiveFixture {
  static final Place SET = new Place("backups", "shop/orders/");
  static final Instant START = Instant.parse("2026-11-01T12:00:00Z");
  private static final String GENERATION = BinlogArchive.generationFrom(START);

  final SortedMap<String, BackupManifest> objects = new TreeMap<>();
  final Set<String> damaged = new TreeSet<>();
  final ObjectStore store =
      (ObjectStore)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ObjectStore.class},
              (_, method, given) ->
                  switch (method.getName()) {
                    case "publish" ->
                        write(given[0] + BackupManifest.NAME, (BackupManifest) given[1]);
                    case "manifest" -> read(given[0] + BackupManifest.NAME);
                    case "list" ->
                        objects.keySet().stream()
                            .filter(key -> key.startsWith((String) given[0]))
                            .toList();
                    case "remove" ->
                        objects.keySet().removeIf(key -> key.startsWith((String) given[0]));
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
  final BinlogArchive archive = new BinlogArchive(SET, store);

  private Optional<BackupManifest> read(String key) {
    if (damaged.contains(key)) {
      throw PluginException.user(key + " is damaged");
    }
    return Optional.ofNullable(objects.get(key));
  }

  boolean isWriteOnce;

  private BackupManifest write(String key, BackupManifest manifest) {
    if (isWriteOnce && objects.containsKey(key)) {
      throw PluginException.user("RetentionPolicyNotMet");
    }
    objects.put(key, manifest);
    return manifest;
  }

  ArchivedBackup full(int day) {
    return archive.read(
        put(
            SET.below("2026110" + day),
            ArchivedBackup.DUMP_OBJECT,
            manifest(LogicalBackup.NAME, day)));
  }

  Place link(int day) {
    archive.publishHead(manifest(BinlogArchive.METHOD, day));
    return put(
        archive.newLink(GENERATION, day, START.plus(Duration.ofDays(day))),
        "binlog.000001",
        manifest(BinlogBackup.NAME, day));
  }

  private Place put(Place place, String name, BackupManifest manifest) {
    objects.put(place.prefix() + name, manifest);
    store.publish(place.prefix(), manifest);
    return place;
  }

  /** Each day has one transaction. */
  static BackupManifest manifest(String method, int day) {
    String time = START.plus(Duration.ofDays(day)).toString();
    String upTo = "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-";
    return manifest(
        method,
        time,
        Map.of(
            CatalogKeys.UNTIL,
            time,
            BinlogArchive.GENERATION,
            GENERATION,
            BinlogArchive.SEQUENCE,
            String.valueOf(day),
            ArchivedBackup.GTID_BASE,
            upTo + (day + 1),
            ArchivedBackup.GTID_SET,
            upTo + (day + 2)));
  }

  static BackupManifest manifest(String method, String time, Map<String, String> position) {
    return new BackupManifest(
        BackupManifest.FORMAT,
        "mysql",
        "8.4.2",
        method,
        "shop",
        "orders",
        "orders-0",
        time,
        time,
        position,
        Encoding.Compression.NONE,
        "",
        List.of());
  }

  static Instance unitThatArchives() {
    return unit(Map.of("BINLOG_ARCHIVE_DESTINATION", "s3://backups/"));
  }

  static Instance unit(Map<String, String> settings) {
    Path root = Path.of("/nonexistent");
    return new Instance(
        new Instance.Identity("shop", "orders", "orders-0", 0, "host"),
        EngineVersion.parse("8.4.2"),
        "",
        new Limits(0, 0),
        new Layout(root, root, root, Map.of()),
        settings,
        Map.of(),
        List.of());
  }
}
