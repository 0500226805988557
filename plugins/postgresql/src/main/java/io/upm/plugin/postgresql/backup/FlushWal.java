package io.upm.plugin.postgresql.backup;

import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.capability.LogArchiveCapability;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Archives the primary's current WAL file, so that any time up to now can be restored. It first
 * commits an empty transaction, because a recovery reaches a time only at a later commit.
 */
public final class FlushWal implements LogArchiveCapability {

  private static final Duration SQL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(1);

  private final Finisher finisher;

  public FlushWal(Finisher finisher) {
    this.finisher = finisher;
  }

  @Override
  public Optional<Finisher> finisher() {
    return Optional.of(finisher);
  }

  @Override
  public ActionResult flush(ActionContext context) {
    if (!ArchiveSettings.of(context.instance()).isEnabled()) {
      throw PluginException.user(
          "this unit doesn't archive its WAL: set spec.backup of its UnitSet");
    }
    String file = completeCurrentFile(context);
    context.progress(new Progress(0, 0, "archiving the WAL file " + file));
    ReadyWal ready = ReadyWal.of(context.instance());
    long deadline = System.nanoTime() + ARCHIVE_TIMEOUT.toNanos();
    while (ready.names().stream().anyMatch(name -> name.compareTo(file) <= 0)) {
      if (context.cancelled() || System.nanoTime() > deadline) {
        throw PluginException.user(
            "the WAL file %s is not archived yet; upm status shows whether archiving fails"
                .formatted(file));
      }
      PrivateRecovery.pause();
    }
    var values = new HashMap<>(Map.of("walFile", file));
    // A restore follows, and the base backup doesn't know of tables that were created after it.
    values.putAll(UnloggedTables.find(_ -> true, context).rows().resultValues());
    return new ActionResult("the WAL is archived up to the file " + file, values);
  }

  /** Returns the name of the file. */
  private static String completeCurrentFile(ActionContext context) {
    try (PostgresSession session =
        PostgresSession.openLocal(context.instance(), context.accounts(), SQL_TIMEOUT)) {
      if (session.inRecovery()) {
        throw PluginException.user(
            "this unit is a standby: run %s on the primary".formatted(BackupProfile.FLUSH_ACTION));
      }
      // The commit has no data, so it need not wait for standbys that may be down.
      session.run("SET synchronous_commit = local");
      session.run("SELECT pg_current_xact_id()");
      return session.value("SELECT pg_walfile_name(pg_switch_wal() - 1)");
    } catch (SQLException e) {
      throw PluginException.user(
          "the WAL file was not completed: " + PostgresFailure.message(e), e);
    }
  }
}
