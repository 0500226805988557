package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.Futures;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The records in {@code <set>_standby/}, through which a set and its standbys communicate.
 * Different claims never share a key, so the object store needs no conditional writes.
 *
 * @param set the location of the set's backups
 * @param timeout the time limit of each request
 */
public record StandbyRecords(Place set, ObjectStore store, Duration timeout) {
  /** Retention no longer keeps logs for a standby that is further behind. */
  static final Duration MAX_LAG = Duration.ofDays(14);

  private static final String CLAIMS = StoredClaimCodec.CLAIMS;
  private static final String STANDBYS = StoredClaimCodec.STANDBYS;
  private static final String SETS = "sets";

  /** The store retries for much longer, and a promotion must not wait for a lost bucket. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** This is longer than the store's own retries take. */
  private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(15);

  public StandbyRecords(Place set, ObjectStore store) {
    this(set, store, TIMEOUT);
  }

  /** Unlike an agent's round, an action is not repeated, so it must outlast a short outage. */
  static StandbyRecords forAction(Place set, ObjectStore store) {
    return new StandbyRecords(set, store, ACTION_TIMEOUT);
  }

  /**
   * The result of one listing.
   *
   * @param claims their folders, the newest last
   */
  record Listing(
      List<Place> claims,
      List<Place> heartbeats,
      List<Place> registrations,
      boolean hasPasswords) {}

  /**
   * Returns the standbys' units whose next logs must not be deleted. Keeping logs is safe, so
   * unauthenticated heartbeats count too.
   */
  public List<StandbyHeartbeat> retainedStandbys(Instant now) {
    return list().heartbeats().stream()
        .flatMap(folder ->
            read(folder)
                .map(manifest -> decode(folder, manifest, StandbyManifests::decodeHeartbeat))
                .stream())
        .filter(one -> Duration.between(one.dataUntil(), now).abs().compareTo(MAX_LAG) < 0)
        .toList();
  }

  Listing list() {
    List<String> keys = bounded(() -> store.list(root().prefix()));
    return new Listing(
        published(keys, CLAIMS),
        published(keys, STANDBYS),
        published(keys, SETS),
        keys.contains(reportFolder().prefix() + SharedPasswords.OBJECT));
  }

  static <T> T decode(Place folder, BackupManifest manifest, Function<BackupManifest, T> decoder) {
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
  void announce(StandbyUnit author) {
    write(
        announcementFolder(),
        author.manifest(Map.of("change", UUID.randomUUID().toString())),
        author);
  }

  Optional<BackupManifest> lastAnnouncement() {
    return read(announcementFolder());
  }

  private Place announcementFolder() {
    return reportFolder().below("changed");
  }

  /**
   * Within an epoch, a forced claim sorts after the set's own, and a handover last, because it
   * loses no data.
   */
  void publish(PrimaryClaim claim, StandbyUnit author) {
    publish(claim, StandbyReply.NONE, author);
  }

  /** Also records when and with which data the author stopped following, for restores. */
  void publish(PrimaryClaim claim, StandbyReply release, StandbyUnit author) {
    String kind = claim.names(set.toString()) ? "own" : "peer";
    String name =
        String.format(
            Locale.ROOT,
            "%010d-%s-%08x",
            claim.epoch(),
            claim.isHandover() ? "planned" : kind,
            claim.primary().hashCode());
    write(
        root().below(CLAIMS).below(name),
        author.manifest(StoredClaimCodec.encode(claim, release)),
        author);
    announce(author);
  }

  void publish(StandbyHeartbeat heartbeat, StandbyUnit author) {
    write(
        heartbeatFolder(heartbeat.set(), author),
        author.manifest(StandbyManifests.encode(heartbeat)),
        author);
  }

  /** Deletes a unit's heartbeat, so that retention no longer keeps logs for it. */
  void withdrawHeartbeat(StandbyUnit author) {
    remove(heartbeatFolder(author.folder().toString(), author));
    announce(author);
  }

  private Place heartbeatFolder(String standby, StandbyUnit author) {
    return root()
        .below(STANDBYS)
        .below("%08x-%s".formatted(standby.hashCode(), author.instance().identity().unit()));
  }

  void publish(SourceReport report, StandbyUnit author) {
    write(reportFolder(), report.manifest(), author);
  }

  void publish(SetRegistration record, String engine, ActionContext author) {
    write(
        registrationsFolder().below(RegistrationReader.nameOf(record, author.instance())),
        StandbyUnit.manifest(
            engine, author.instance(), record.time(), record.encode(), /* keyId= */ "", List.of()),
        author);
  }

  List<Place> listRegistrations() {
    return published(bounded(() -> store.list(registrationsFolder().prefix())), SETS);
  }

  /** The name of a backup's folder starts with its time, such as 20270102T150405Z. */
  boolean hasBackupBetween(Instant start, Instant end) {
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

  Place registrationsFolder() {
    return root().below(SETS);
  }

  void remove(Place record) {
    bounded(() -> {
      store.remove(record.prefix());
      return true;
    });
  }

  Place reportFolder() {
    return root().below("source");
  }

  private List<Place> published(List<String> keys, String folder) {
    return keys.stream()
        .filter(key ->
            key.startsWith(root().below(folder).prefix())
                && key.endsWith("/" + BackupManifest.NAME))
        .map(key -> new Place(set.bucket(), key.substring(0, key.lastIndexOf('/') + 1)))
        .toList();
  }

  Optional<BackupManifest> read(Place folder) {
    return bounded(() -> store.manifest(folder.prefix()));
  }

  private void write(Place folder, BackupManifest manifest, StandbyUnit author) {
    write(folder, manifest, author.context());
  }

  private void write(Place folder, BackupManifest manifest, ActionContext secret) {
    bounded(() -> {
      store.publish(folder.prefix(), StandbyManifests.seal(folder, manifest, secret));
      return true;
    });
  }

  <T> T bounded(Callable<T> request) {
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
  <T> T whileReachable(Callable<T> work) {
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

  private Place root() {
    return new Place(
        set.bucket(), set.prefix().replaceFirst("/$", StoredClaimCodec.RECORDS_SUFFIX + "/"));
  }
}
