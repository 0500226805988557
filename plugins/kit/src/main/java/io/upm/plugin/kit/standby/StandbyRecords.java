package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.Futures;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/**
 * The records in {@code <set>_standby/}, through which a set and its standbys communicate.
 * Different claims never share a key, so the object store needs no conditional writes.
 *
 * @param set the location of the set's backups
 */
public record StandbyRecords(Place set, ObjectStore store) {
  /** Retention no longer keeps logs for a standby that is further behind. */
  static final Duration MAX_LAG = Duration.ofDays(14);

  private static final String CLAIMS = "claims";
  private static final String STANDBYS = "standbys";

  /** The store retries for much longer, and a promotion must not wait for a lost bucket. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The result of one listing.
   *
   * @param claim the newest claim; a set without one is the primary at epoch 0
   * @param heartbeats their key prefixes
   */
  record Listing(PrimaryClaim claim, List<String> heartbeats) {}

  /** Returns the standbys' units whose next logs must not be deleted. */
  public List<StandbyHeartbeat> retainedStandbys(Instant now) {
    return list().heartbeats().stream()
        .flatMap(prefix -> heartbeat(prefix).stream())
        .filter(one -> one.dataUntil().plus(MAX_LAG).isAfter(now))
        .toList();
  }

  Listing list() {
    List<String> keys = bounded(() -> store.list(root().prefix()));
    List<String> claims = published(keys, CLAIMS);
    return new Listing(
        claims.isEmpty()
            ? PrimaryClaim.withoutHandover(0, set)
            : read(claims.getLast())
                .map(BackupManifest::position)
                .flatMap(PrimaryClaim::from)
                .orElseThrow(
                    () -> PluginException.retryable(claims.getLast() + " can't be read.", null)),
        published(keys, STANDBYS));
  }

  Optional<StandbyHeartbeat> heartbeat(String prefix) {
    return read(prefix).map(StandbyHeartbeat::from);
  }

  /**
   * Returns the set's report, if the set is the primary and has published one since it became that.
   */
  Optional<SourceReport> report(PrimaryClaim newest) {
    return newest.names(set)
        ? read(reportFolder().prefix())
            .map(SourceReport::new)
            .filter(report -> report.epoch() == newest.epoch())
        : Optional.empty();
  }

  /**
   * Within an epoch, a forced claim sorts after the set's own, and a handover last, because it
   * loses no data.
   */
  void publish(PrimaryClaim claim, StandbyUnit author) {
    String kind = claim.names(set) ? "own" : "peer";
    String name =
        String.format(
            Locale.ROOT,
            "%010d-%s-%08x",
            claim.epoch(),
            claim.isHandover() ? "planned" : kind,
            claim.primary().hashCode());
    write(root().below(CLAIMS).below(name), author.manifest(claim.values()));
  }

  void publish(StandbyHeartbeat heartbeat, StandbyUnit author) {
    write(
        root()
            .below(STANDBYS)
            .below(
                "%08x-%s"
                    .formatted(heartbeat.set().hashCode(), author.instance().identity().unit())),
        author.manifest(heartbeat.values()));
  }

  void publish(SourceReport report) {
    write(reportFolder(), report.manifest());
  }

  Place reportFolder() {
    return root().below("source");
  }

  private List<String> published(List<String> keys, String folder) {
    return keys.stream()
        .filter(key ->
            key.startsWith(root().below(folder).prefix())
                && key.endsWith("/" + BackupManifest.NAME))
        .map(key -> key.substring(0, key.lastIndexOf('/') + 1))
        .toList();
  }

  private Optional<BackupManifest> read(String prefix) {
    return bounded(() -> store.manifest(prefix));
  }

  private void write(Place folder, BackupManifest manifest) {
    bounded(() -> {
      store.publish(folder.prefix(), manifest);
      return true;
    });
  }

  <T> T bounded(Callable<T> request) {
    var task = new FutureTask<>(request);
    Thread.ofVirtual().name("standby-records").start(task);
    try {
      return Futures.await("a request to the bucket", task, TIMEOUT);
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
            return Futures.await("following the source", task, TIMEOUT);
          } catch (TimeoutException stillRunning) {
            var _ = read(reportFolder().prefix());
          }
        }
      } finally {
        task.cancel(true);
      }
    }
  }

  private Place root() {
    return new Place(set.bucket(), set.prefix().replaceFirst("/$", "_standby/"));
  }
}
