package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BinlogArchiveTest {
  private static final Place SET = new Place("backups", "shop/orders/");
  private static final Instant START = Instant.parse("2026-11-01T12:00:00Z");
  private static final String GENERATION = BinlogArchive.generationFrom(START);

  private final SortedMap<String, BackupManifest> objects = new TreeMap<>();
  private final ObjectStore store =
      (ObjectStore)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ObjectStore.class},
              (_, method, given) ->
                  switch (method.getName()) {
                    case "publish" ->
                        objects.put(given[0] + BackupManifest.NAME, (BackupManifest) given[1]);
                    case "manifest" ->
                        Optional.ofNullable(objects.get(given[0] + BackupManifest.NAME));
                    case "list" ->
                        objects.keySet().stream()
                            .filter(key -> key.startsWith((String) given[0]))
                            .toList();
                    case "remove" ->
                        objects.keySet().removeIf(key -> key.startsWith((String) given[0]));
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
  private final BinlogArchive archive = new BinlogArchive(SET, store);

  @Test
  void aMissingFileMattersOnlyToTheBackupsBeforeIt() {
    ArchivedBackup first = full(0);
    List<Place> links = List.of(link(1), link(2), link(3));
    ArchivedBackup head = archive.head().orElseThrow();
    assertThat(archive.isComplete(first, head)).isTrue();

    store.remove(links.get(1).prefix() + "binlog");

    assertThat(archive.isComplete(first, head)).isFalse();
    assertThat(archive.isComplete(full(2), head)).isTrue();
  }

  @Test
  void pruningKeepsWhatTheOldestBackupNeeds() {
    ArchivedBackup first = full(0);
    ArchivedBackup second = full(2);
    List<Place> links = List.of(link(1), link(2), link(3));
    ArchivedBackup head = archive.head().orElseThrow();
    archive.prune();
    assertThat(archive.linksAfter(first, head)).isEqualTo(links);

    store.remove(first.place().prefix());
    archive.prune();
    assertThat(store.list(links.getFirst().prefix())).isEmpty();
    assertThat(archive.linksAfter(second, head)).isEqualTo(links.subList(1, 3));

    store.remove(second.place().prefix());
    archive.prune();
    assertThat(objects).isEmpty();
  }

  @Test
  void aBackupWithLostTransactionsOpensAGapUntilTheNextOne() {
    link(1);
    ArchivedBackup head = archive.head().orElseThrow();
    Map<String, String> failed = archive.audit(full(2), head, head.gtids());
    assertThat(failed).containsKey(BinlogArchive.INCOMPLETE_SINCE);

    ArchivedBackup marked =
        archive.publishHead(manifest(BinlogArchive.METHOD, START.toString(), failed));
    assertThat(archive.audit(full(3), marked, full(3).gtids()))
        .doesNotContainKey(BinlogArchive.INCOMPLETE_SINCE)
        .containsEntry(BinlogArchive.GAPS, " 2026-11-03T12:00:00Z/2026-11-04T12:00:00Z");
  }

  private ArchivedBackup full(int day) {
    return archive.read(
        put(SET.below("2026110" + day), LogicalBackup.DATA, manifest(LogicalBackup.NAME, day)));
  }

  private Place link(int day) {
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
  private static BackupManifest manifest(String method, int day) {
    String time = START.plus(Duration.ofDays(day)).toString();
    String upTo = "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-";
    return manifest(
        method,
        time,
        Map.of(
            ArchivedBackup.UNTIL,
            time,
            BinlogArchive.GENERATION,
            GENERATION,
            BinlogArchive.SEQUENCE,
            String.valueOf(day),
            ArchivedBackup.GTID_BASE,
            upTo + (day + 1),
            LogicalBackup.GTID_SET,
            upTo + (day + 2)));
  }

  private static BackupManifest manifest(String method, String time, Map<String, String> position) {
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
}
