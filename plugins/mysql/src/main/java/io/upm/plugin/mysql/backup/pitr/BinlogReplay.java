package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.event.EventStates;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Replays archived binary logs into a private server after a full backup. Each file is downloaded,
 * verified, applied as a relay log and deleted. Only a few are on the volume at a time.
 */
public final class BinlogReplay {
  private final PrivateServer server;
  private final RelayLogApplier applier;
  private final EventStates events;
  private final LongConsumer progress;
  private final BooleanSupplier cancelled;
  private GtidSet executed = GtidSet.EMPTY;
  private long replayedBytes;
  private Instant lastCommit = Instant.EPOCH;

  /**
   * @param events follows the replayed statements
   * @param progress receives the number of bytes replayed so far
   */
  public BinlogReplay(
      PrivateServer server, EventStates events, LongConsumer progress, BooleanSupplier cancelled) {
    this.server = server;
    this.applier = new RelayLogApplier(server);
    this.events = events;
    this.progress = progress;
    this.cancelled = cancelled;
  }

  /**
   * Replays the logs.
   *
   * @return the server's GTID set, which is verified to be exactly the expected one
   */
  public GtidSet run(PointInTimePlan history) throws IOException {
    server.loadGrantTables();
    executed = server.executed();
    GtidSet expected = replayUpToTarget(history);
    GtidSet found = server.executed();
    if (!found.equals(expected)) {
      throw PluginException.user(
          "replaying the archived binary logs gave the transactions %s instead of %s"
              .formatted(found, expected));
    }
    return found;
  }

  /** Returns the latest commit time in the replayed logs, or the epoch if they are empty. */
  public Instant lastCommit() {
    return lastCommit;
  }

  /** Returns the transactions that the server must have afterwards. */
  private GtidSet replayUpToTarget(PointInTimePlan plan) throws IOException {
    GtidSet before = plan.gtidsBeforePartial();
    var stop = new RecoveryStopPoint(plan.until(), before);
    try (var downloads = plan.downloadInto(applier.file().resolveSibling(""))) {
      for (PointInTimePlan.LogFile file : plan.files()) {
        Files.move(downloads.next(), applier.file());
        replay(file, next -> file.isBeforeFork(next) && (!file.mayPassTarget() || stop.test(next)));
        if (stop.ended()) {
          return before.plus(stop.included());
        }
      }
    }
    return plan.gtidsAtEnd();
  }

  private void replay(PointInTimePlan.LogFile file, Predicate<CommittedTransaction> withinTarget)
      throws IOException {
    long before = replayedBytes;
    DoubleConsumer applied =
        fraction -> reportUnlessCancelled(before + (long) (file.bytes() * fraction));
    applied.accept(0);
    ReplayRange range =
        ReplayRange.find(
            applier.file(), executed, recordingCommitTime(withinTarget), events::follow);
    if (!range.transactions().isEmpty()) {
      applier.apply(file.backup() + file.name(), range, applied);
      executed = executed.plus(range.transactions());
    }
    Files.deleteIfExists(applier.file());
    applied.accept(1);
    replayedBytes += file.bytes();
  }

  private Predicate<CommittedTransaction> recordingCommitTime(
      Predicate<CommittedTransaction> withinTarget) {
    return transaction -> {
      boolean isWithinTarget = withinTarget.test(transaction);
      if (isWithinTarget && transaction.time().isAfter(lastCommit)) {
        lastCommit = transaction.time();
      }
      return isWithinTarget;
    };
  }

  private void reportUnlessCancelled(long bytes) {
    if (cancelled.getAsBoolean()) {
      throw PluginException.retryable("the restore was cancelled", null);
    }
    progress.accept(bytes);
  }
}
