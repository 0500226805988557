package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.CachedSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the WAL summarizer of PostgreSQL 17 and later. While it fails, checkpoints remove no WAL.
 *
 * <p>It prevents one cause, see {@link #renamePartialSegments}, and repairs another. After a
 * restore to a point before a failover, a timeline history can name a switch point that the server
 * never reached. The summarizer starts at the oldest timeline that has a segment, and can't read up
 * to that point. It recovers when those segments are deleted.
 */
public final class SummarizerWatch implements AutoCloseable {
  public static final String FACT = Health.ADVICE + "walSummarizer";

  private static final Logger LOG = LoggerFactory.getLogger(SummarizerWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

  /** The summarizer waits ten seconds after each error. A single error is not reported. */
  private static final int FAILURES_TO_REPORT = 2;

  private static final String ADVICE =
      "the WAL summarizer keeps failing, so no WAL is removed and the volume is"
          + " filling up. The server's log may have the error. Re-clone this unit, after a"
          + " switchover if it is the primary, or take a physical-backup and restore it";

  private final AgentContext agent;
  private final CachedSession session;
  private @Nullable Thread checkThread;
  private Instant nextCheck = Instant.MIN;
  private volatile int failures;
  private volatile Optional<SummarizerState> previous = Optional.empty();

  public SummarizerWatch(AgentContext agent, CachedSession session) {
    this.session = session;
    this.agent = agent;
  }

  /**
   * Adds the result of the last check. Checks run in the background, because a probe must not
   * block.
   */
  public synchronized Health report(Instance instance, Health health) {
    Instant now = agent.clock().instant();
    if (health.ready()
        && PostgresEngine.majorVersion(instance) >= 17
        && (checkThread == null || !checkThread.isAlive())
        && !now.isBefore(nextCheck)) {
      nextCheck = now.plus(INTERVAL);
      checkThread = Thread.ofVirtual().name("wal-summarizer").start(() -> check(instance));
    }
    return health.ready() && failures >= FAILURES_TO_REPORT
        ? health.withFact(FACT, ADVICE)
        : health;
  }

  private void check(Instance instance) {
    try {
      Optional<SummarizerState> state =
          session.use(instance, QUERY_TIMEOUT, QUERY_TIMEOUT, SummarizerState::read);
      // After a backend crashes, the summarizer restarts without the agent's preparation.
      renamePartialSegments(instance);
      boolean failing = state.filter(now -> now.isFailing(previous)).isPresent();
      int before = failures;
      failures = failing ? before + 1 : 0;
      previous = state;
      if (state.isPresent() && (failing || state.get().isOnOldTimeline())) {
        deleteSegmentsFromBeforeRestore(ReadyWal.of(instance), state.get().checkpointTimeline());
      }
    } catch (SQLException | IOException | PluginException e) {
      LOG.debug("the WAL summarizer was not checked: {}", e.getMessage());
    }
  }

  /**
   * Gives {@code .partial} segments their plain names, which they have on standbys too.
   *
   * <p>If archiving is on, a promotion adds that suffix to the old timeline's last segment. At each
   * start the summarizer rereads all timelines in pg_wal except the oldest, and in PostgreSQL 17.10
   * it fails at a renamed segment. A promotion waits for the summarizer, so it would never finish.
   */
  public static void renamePartialSegments(Instance instance) throws IOException {
    if (PostgresEngine.majorVersion(instance) < 17) {
      return;
    }
    var local = new LocalWal(ReadyWal.of(instance).data());
    Path statusFolder = local.file("archive_status");
    for (String name : local.partialSegments()) {
      if (Files.notExists(local.file(name))) {
        // Mark it as done first, because an incomplete segment must not be archived as a complete
        // one.
        Files.write(statusFolder.resolve(name + ".done"), new byte[0]);
        Directories.flush(statusFolder);
        Files.move(local.file(name + LocalWal.PARTIAL), local.file(name));
        Directories.deleteAll(statusFolder, name + LocalWal.PARTIAL);
      }
    }
  }

  /**
   * Crash recovery starts on the timeline of the last checkpoint, so it needs none of these
   * segments. They are kept while one of them is waiting to be archived.
   */
  static void deleteSegmentsFromBeforeRestore(ReadyWal ready, long checkpointTimeline)
      throws IOException {
    var local = new LocalWal(ready.data());
    OptionalLong unreached =
        local
            .history(checkpointTimeline)
            .map(TimelineHistory::lastUnreachedTimeline)
            .orElse(OptionalLong.empty());
    List<String> obsolete =
        local.segments().stream()
            .filter(name -> LocalWal.timeline(name) <= unreached.orElse(0))
            .toList();
    if (ready.names().stream().anyMatch(obsolete::contains)) {
      return;
    }
    for (String name : obsolete) {
      LOG.warn("deleting WAL file {}: it is from before a restore and blocks the summarizer", name);
      Files.deleteIfExists(local.file(name));
      Files.deleteIfExists(local.file("archive_status").resolve(name + ".done"));
    }
  }

  @Override
  public synchronized void close() {
    if (checkThread != null) {
      checkThread.interrupt();
    }
  }
}
