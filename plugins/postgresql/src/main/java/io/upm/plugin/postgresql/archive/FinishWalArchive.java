package io.upm.plugin.postgresql.archive;

import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.capability.LogArchiveCapability;
import io.upm.spi.capability.LogArchiveCapability.FinalPosition;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Proves that the archive has every commit of a stopped primary, and reports the recovery target
 * that restores them all. See {@link ShutdownPoint} for that target.
 */
public final class FinishWalArchive implements LogArchiveCapability.Finisher {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration OWN_ARCHIVER_AFTER = Duration.ofSeconds(10);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private final AgentContext agent;

  public FinishWalArchive(AgentContext agent) {
    this.agent = agent;
  }

  @Override
  public FinalPosition finish(ActionContext context) {
    Instance instance = context.instance();
    HandoverGuard.requireNoObstacle(instance);
    var settings = ArchiveSettings.of(instance);
    if (!settings.isEnabled()) {
      throw PluginException.user(
          "this unit doesn't archive its WAL: set spec.backup of its UnitSet");
    }
    ReadyWal ready = ReadyWal.of(instance);
    ShutdownPoint point = readShutdownPoint(ready.data(), context);
    awaitArchiving(ready, context);
    ObjectStore store = settings.store(agent);
    var archive =
        new WalArchive(settings.backupLocation(store), ArchiveGeneration.of(ready.data()), store);
    if (!archive.has(point.lastFile())) {
      throw PluginException.user(
          "the server has released the WAL file %s, but %s doesn't have it"
              .formatted(point.lastFile(), archive.place()));
    }
    String until = BasePoint.formatLsn(point.lastRecord());
    return new FinalPosition(until, Map.of("walFile", point.lastFile()));
  }

  private static ShutdownPoint readShutdownPoint(Path data, ActionContext context) {
    PostgresPrograms programs = PostgresPrograms.of(context.instance());
    Map<String, String> control = programs.controlData(context.processes(), data);
    ShutdownPoint.requireCleanShutdown(control);
    List<String> arguments =
        List.of(
            "--path=" + data.resolve("pg_wal"),
            "--timeline=" + control.get(ShutdownPoint.TIMELINE),
            "--start=" + control.get(ShutdownPoint.CHECKPOINT),
            "--limit=1");
    return ShutdownPoint.of(
        control, programs.run(context.processes(), "pg_waldump", arguments, "", STALL_TIMEOUT));
  }

  /**
   * The agent's archiver starts with the server, so a Pod that was recreated after the shutdown has
   * none. Two archivers may upload the same file.
   */
  private void awaitArchiving(ReadyWal ready, ActionContext context) {
    try (var archiver = new WalArchiver(agent)) {
      int remaining = ready.names().size();
      long lastProgress = System.nanoTime();
      while (remaining > 0) {
        long stalled = System.nanoTime() - lastProgress;
        if (context.cancelled()
            || Thread.currentThread().isInterrupted()
            || stalled > STALL_TIMEOUT.toNanos()) {
          throw PluginException.retryable(
              "%d WAL files are not archived yet. %s"
                  .formatted(remaining, archiver.lastFailure())
                  .strip(),
              null);
        }
        if (stalled > OWN_ARCHIVER_AFTER.toNanos()) {
          archiver.update(context.instance());
        }
        context.progress(new Progress(0, remaining, "archiving the last WAL files"));
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        int now = ready.names().size();
        lastProgress = now < remaining ? System.nanoTime() : lastProgress;
        remaining = now;
      }
    }
  }
}
