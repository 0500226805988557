package io.upm.plugin.kit.folder;

import io.upm.plugin.kit.Futures;
import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Reads and writes the records in {@code <set>_standby/}, beside a set's backups. Each record is a
 * manifest in a folder of its own. It has one MAC for each key of its writer, because two clusters
 * don't rotate their keys at the same time.
 *
 * @param set the location of the set's backups
 * @param timeout the time limit of each request
 */
public record FolderRecords(Place set, ObjectStore store, Duration timeout) {
  /** The store retries for much longer, and a promotion must not wait for a lost bucket. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** This is longer than the store's own retries take. */
  private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(15);

  public FolderRecords(Place set, ObjectStore store) {
    this(set, store, TIMEOUT);
  }

  /** Unlike an agent's round, an action is not repeated, so it must outlast a short outage. */
  public static FolderRecords forAction(Place set, ObjectStore store) {
    return new FolderRecords(set, store, ACTION_TIMEOUT);
  }

  public static <T> T decode(
      Place folder, BackupManifest manifest, Function<BackupManifest, T> decoder) {
    try {
      return decoder.apply(manifest);
    } catch (RuntimeException e) {
      throw PluginException.user(
          "The record %s is damaged. Restore its previous version, or delete it.".formatted(folder),
          e);
    }
  }

  /**
   * Changes the one object that the set's units poll, because a listing costs twelve times as much.
   * It only makes them list, so they need not verify it.
   */
  public void announce(ArchivingUnit author) {
    write(
        announcementFolder(),
        author.manifest(Map.of("change", UUID.randomUUID().toString())),
        author.context());
  }

  public Optional<BackupManifest> lastAnnouncement() {
    return read(announcementFolder());
  }

  private Place announcementFolder() {
    return reportFolder().below("changed");
  }

  public Place reportFolder() {
    return root().below("source");
  }

  public Place registrationsFolder() {
    return root().below("sets");
  }

  public List<Place> listRegistrations() {
    return published(
        bounded(() -> store.list(registrationsFolder().prefix())), registrationsFolder());
  }

  /** The name of a backup's folder starts with its time, such as 20270102T150405Z. */
  public boolean hasBackupBetween(Instant start, Instant end) {
    return bounded(() -> store.list(set.prefix())).stream()
        .map(key -> key.substring(set.prefix().length()))
        .anyMatch(name ->
            name.matches("\\d{8}T.*")
                && name.compareTo(asInName(start)) >= 0
                && name.compareTo(asInName(end)) < 0);
  }

  private static String asInName(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
  }

  /** Returns the complete records below a folder, from the keys of a listing. */
  public List<Place> published(List<String> keys, Place folder) {
    return keys.stream()
        .filter(key -> key.startsWith(folder.prefix()) && key.endsWith("/" + BackupManifest.NAME))
        .map(key -> new Place(set.bucket(), key.substring(0, key.lastIndexOf('/') + 1)))
        .toList();
  }

  public Optional<BackupManifest> read(Place folder) {
    return bounded(() -> store.manifest(folder.prefix()));
  }

  public void write(Place folder, BackupManifest manifest, ActionContext secret) {
    bounded(() -> {
      store.publish(folder.prefix(), seal(folder, manifest, secret));
      return true;
    });
  }

  public void remove(Place record) {
    bounded(() -> {
      store.remove(record.prefix());
      return true;
    });
  }

  public <T> T bounded(Callable<T> request) {
    var task = new FutureTask<>(request);
    Thread.ofVirtual().name("standby-records").start(task);
    try {
      return Futures.await("a request to the bucket", task, timeout);
    } catch (TimeoutException e) {
      throw PluginException.retryable(
          "The bucket %s doesn't answer. Check the BackupStore's status and the network."
              .formatted(set.bucket()),
          e);
    } finally {
      task.cancel(true);
    }
  }

  /**
   * Runs work that reads the bucket and may take long. It is interrupted if the bucket stops
   * answering, and has ended when this returns.
   */
  public <T> T whileReachable(Callable<T> work) {
    var task = new FutureTask<>(work);
    try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
      thread.execute(task);
      try {
        while (true) {
          try {
            return Futures.await("following the source", task, timeout);
          } catch (TimeoutException stillRunning) {
            var _ = bounded(() -> store.list(reportFolder().prefix()));
          }
        }
      } finally {
        task.cancel(true);
      }
    }
  }

  public Place root() {
    return new Place(
        set.bucket(), set.prefix().replaceFirst("/$", StoredClaimCodec.RECORDS_SUFFIX + "/"));
  }

  public static BackupManifest seal(Place folder, BackupManifest manifest, ActionContext secret) {
    return ManifestAuthentication.sign(folder, manifest, Place.allKeys(secret));
  }

  /** Whether a holder of one of the Secret's keys has written this record to this folder. */
  public static boolean isAuthentic(Place folder, BackupManifest manifest, ActionContext secret) {
    return ManifestAuthentication.verify(folder, manifest, secret)
        == ManifestAuthentication.Verdict.AUTHENTIC;
  }

  /** Returns the manifest of a record with these values. */
  public static BackupManifest manifest(
      String engine,
      Instance instance,
      Instant time,
      Map<String, String> values,
      String keyId,
      List<StoredObject> objects) {
    var all = new HashMap<>(values);
    all.put(StoredClaimCodec.ANNOUNCES, "true");
    Instance.Identity identity = instance.identity();
    return new BackupManifest(
        BackupManifest.FORMAT,
        engine,
        instance.version().toString(),
        "standby",
        identity.namespace(),
        identity.set(),
        identity.unit(),
        time.toString(),
        time.toString(),
        all,
        Encoding.Compression.NONE,
        keyId,
        objects);
  }
}
