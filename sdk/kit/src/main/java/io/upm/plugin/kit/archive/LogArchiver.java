package io.upm.plugin.kit.archive;

import io.upm.plugin.kit.Futures;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Archives an engine's logs on its own thread, beside any action and without the runtime. It
 * repeats a {@link Round}, retries failures, and keeps the last one for the engine's health. A
 * lifecycle calls {@link #update} in each probe, and closes the archiver with itself.
 */
public final class LogArchiver implements AutoCloseable {
  public static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  /**
   * The value of {@link io.upm.spi.instance.Health#RESTORABLE_UNTIL} if archiving fails before the
   * archive was checked for gaps.
   */
  public static final String UNKNOWN_WINDOW = ArchiveReportCodec.UNKNOWN;

  private final Round round;
  private final AtomicLong failures = new AtomicLong();
  private @Nullable ScheduledExecutorService thread;
  private boolean closed;
  private volatile @Nullable LogArchiveSettings settings;
  private volatile String failure = "";

  /** The engine's part of archiving. */
  public interface Round {
    /**
     * Archives the logs that are complete. It must continue from what the archive has, because
     * another unit may have run the previous round.
     *
     * @return the pause until the next round
     */
    Duration run(LogArchiveSettings settings);
  }

  public LogArchiver(Round round) {
    this.round = round;
  }

  /** Records the current settings, and starts archiving if they enable it. */
  public synchronized void update(LogArchiveSettings current) {
    settings = current;
    if (thread == null && !closed && current.isEnabled()) {
      ScheduledExecutorService started =
          Executors.newSingleThreadScheduledExecutor(
              Thread.ofVirtual().name("log-archiver").factory());
      thread = started;
      started.execute(() -> runAndReschedule(started));
    }
  }

  private void runAndReschedule(ScheduledExecutorService executor) {
    LogArchiveSettings current = Objects.requireNonNull(settings);
    Duration pause = RETRY_INTERVAL;
    try {
      if (current.isEnabled()) {
        pause = round.run(current);
      }
      failure = "";
    } catch (RuntimeException | OutOfMemoryError e) {
      failures.incrementAndGet();
      failure =
          current.withEnvFieldName(
              e instanceof PluginException ? String.valueOf(e.getMessage()) : e.toString());
    }
    if (!executor.isShutdown()) {
      var _ =
          executor.schedule(
              () -> runAndReschedule(executor), pause.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Returns why the last round failed; empty if it didn't. */
  public String lastFailure() {
    return failure;
  }

  /** A long round calls this once it has archived something. */
  public void clearFailure() {
    failure = "";
  }

  /** Returns the number of failed rounds. */
  public long failureCount() {
    return failures.get();
  }

  /**
   * Runs a task on the archiver's thread after the current round, and waits for it.
   *
   * @throws PluginException if archiving is off, or the task fails or times out
   */
  public <T> T runBetweenRounds(Function<LogArchiveSettings, T> task, Duration timeout) {
    Future<T> result = submit(task);
    try {
      return Futures.await("archiving", result, timeout);
    } catch (RuntimeException e) {
      throw e instanceof PluginException known
          ? known
          : PluginException.internal("archiving failed: " + e, e);
    } catch (TimeoutException e) {
      throw PluginException.retryable(
          "the logs were not archived within %d s".formatted(timeout.toSeconds()), e);
    }
  }

  private synchronized <T> Future<T> submit(Function<LogArchiveSettings, T> task) {
    if (thread == null || closed) {
      throw PluginException.user(
          "this unit doesn't archive its logs continuously: see spec.backup of its UnitSet");
    }
    return thread.submit(() -> task.apply(Objects.requireNonNull(settings)));
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.shutdownNow();
      thread.close();
    }
  }
}
