package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Fills a unit from its source's newest backup. The unit first registers with the source, so that
 * retention keeps the logs after that backup, and waits until the source has answered.
 */
record StandbySeeder(StandbyUnit unit, StandbySettings peer) {
  /** A primary without standbys checks for new ones twice in this time. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** A backup, and the state of a unit that has restored it. */
  record Prepared(StandbyEngine.Seed seed, StandbyState state) {}

  /**
   * Whether this unit's own set accepts writes, as it does until a switchover begins, and once it
   * is detached.
   */
  boolean isSetServing() {
    var own = new RecordReader(unit, unit.folder());
    PrimaryClaim claim = own.newestClaim();
    if (claim.detachedFrom().isPresent() && unit.isNamedBy(claim) && !peer.attaches()) {
      return true;
    }
    return own.report()
        .map(RecordReader.Accepted::value)
        .filter(report -> report.isFresh(unit) && report.confirms(claim, unit.folder()))
        .isPresent();
  }

  Prepared prepare() {
    Place folder = StandbyUnit.folderOf(peer);
    requireCompatibleBackup(folder, unit.records(folder).store());
    long ownEpoch = new RecordReader(unit, unit.folder()).newestClaim().epoch();
    var source = new SourceWatch(folder, Instant.EPOCH);
    Instant began = unit.now();
    source.send(
        new StandbyHeartbeat(
            unit.folder().toString(),
            began,
            /* position= */ "",
            began,
            ownEpoch,
            StandbyHeartbeat.NO_REQUEST,
            /* obstacle= */ "",
            unit.setId()),
        unit);
    while (true) {
      source.refreshIfOlder(Duration.ZERO, unit);
      ObjectStore store = unit.archiveOf(folder, source.report());
      Optional<String> obstacle = source.obstacle(unit);
      Optional<StandbyEngine.Seed> seed =
          obstacle.isPresent()
              ? Optional.empty()
              : unit.engine()
                  .findSeed(
                      new Upstream(
                          unit.context(),
                          folder,
                          Optional.of(store),
                          source.report(),
                          Optional.empty(),
                          peer.effectiveAt(began).delay(),
                          source.passwords().candidates(unit),
                          Optional.empty(),
                          /* isForced= */ false,
                          peer.effectiveAt(began).until(),
                          peer.detaches()),
                      store);
      if (seed.isPresent()) {
        return new Prepared(
            seed.get(), StandbyState.following(Math.max(ownEpoch, source.claim().epoch()), peer));
      }
      if (unit.hasElapsed(ANSWER_TIMEOUT, began) || Thread.currentThread().isInterrupted()) {
        throw PluginException.user(
            obstacle
                .or(() -> peer.targetTime().map(time -> noBackupBefore(folder, time)))
                .orElse(
                    "The archive of %s doesn't lead from its newest backup to its current state. Take a backup of the source."
                        .formatted(folder)));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private void requireCompatibleBackup(Place folder, ObjectStore store) {
    Place newest =
        store.list(folder.prefix()).reversed().stream()
            .map(key -> key.substring(folder.prefix().length()).split("/", 2))
            .filter(parts -> parts.length == 2 && parts[1].equals(BackupManifest.NAME))
            .map(parts -> folder.below(parts[0]))
            .findFirst()
            .orElseThrow(() ->
                PluginException.user(
                    "spec.standbyOf.source: %s has no backup. Check that it is s3://BUCKET/PREFIX/NAMESPACE/NAME of the source, or take a backup of the source."
                        .formatted(folder)));
    store
        .manifest(newest.prefix())
        .ifPresent(manifest -> {
          unit.incompatibility(folder, manifest)
              .ifPresent(problem -> {
                throw PluginException.user(problem);
              });
          var _ = FoundBackup.of(newest, manifest, store, unit.context());
        });
  }

  static String noBackupBefore(Place source, Instant time) {
    return "spec.standbyOf.until: %s has no backup from which its archive leads to %s. Choose a time in that set's recovery window."
        .formatted(source, time);
  }
}
