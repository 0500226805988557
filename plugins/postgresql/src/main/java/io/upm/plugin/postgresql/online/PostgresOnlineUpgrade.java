package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.importing.DerivedData;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.plugin.postgresql.upgrade.UpgradePreparation;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.OnlineUpgradeCapability;
import io.upm.spi.capability.UpgradeStep;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Upgrades online: the copy is physical, and each database then follows by logical replication.
 *
 * <p>Only a fenced server is ever truncated, and only while its peer is open. It gets all rows
 * again whenever its {@link LinkRecord} doesn't rule out a gap.
 */
public final class PostgresOnlineUpgrade implements OnlineUpgradeCapability {

  /** A restore has made these read-only, as for any copy. */
  private static final String FOREIGN_OPTIONS =
      """
      SELECT format('UPDATE pg_foreign_server SET srvoptions = %L WHERE srvname = %L', srvoptions, srvname) FROM pg_foreign_server
      UNION ALL SELECT format('UPDATE pg_foreign_table SET ftoptions = %L WHERE ftrelid = %L::regclass', ftoptions, ftrelid::regclass) FROM pg_foreign_table
      """;

  private interface LocalStep<T> {
    T run(UpgradeServer local) throws SQLException;
  }

  private interface PairStep<T> {
    T run(UpgradeServer writer, UpgradeServer fenced) throws SQLException;
  }

  @Override
  public Findings check(UpgradeStep step, ActionContext context) {
    return onServer(context, local -> new OnlineObstacles(local, step).find());
  }

  @Override
  public StartPosition publish(UpgradeStep step, ActionContext context) {
    return onServer(
        context,
        local -> {
          local.begin(step);
          new WriteFence(local).recordEpoch(step);
          refuseDdl(local);
          // Publishing a table that was created since the check could break its updates.
          List<String> obstacles = new OnlineObstacles(local, step).find().obstacles();
          if (!obstacles.isEmpty()) {
            throw PluginException.user(String.join(" ", obstacles));
          }
          for (String database : local.replicatedDatabases()) {
            SchemaFreeze.of(local, database).guardAndPublishTables();
            context.progress(
                new ActionContext.Progress(
                    0, 0, "creating a replication slot, which waits for open transactions"));
            local.recreateSlot(database);
          }
          String position = local.maintenance().value("SELECT pg_current_wal_insert_lsn()");
          // A restore reaches its target only if a record follows it.
          new WriteFence(local).recordEpoch(step);
          return new StartPosition(
              position, new LinkRecord.Pending(local.timeline(), position).text());
        });
  }

  /** An empty template stays as it is, so that databases can still be created from it. */
  private static void refuseDdl(UpgradeServer server) throws SQLException {
    List<String> replicated = server.replicatedDatabases();
    for (String database : server.databases()) {
      if (!database.equals("template1") || replicated.contains(database)) {
        SchemaFreeze.of(server, database).refuseDdl();
      }
    }
  }

  @Override
  public void fence(UpgradeStep step, ActionContext context) {
    LinkRecord start =
        LinkRecord.parse(Objects.requireNonNullElse(step.position(), ""))
            .orElseThrow(() -> PluginException.user("This step needs the parameter position."));
    onPair(
        step,
        context,
        (writer, copy) -> {
          new WriteFence(copy).close(step, writer);
          refuseDdl(copy);
          for (String database : copy.replicatedDatabases()) {
            SchemaFreeze.of(copy, database).guardAndPublishTables();
            new DatabaseLink(writer, copy, database).record(start);
          }
          for (String database : copy.databases()) {
            for (String update : ImportCatalog.column(writer.in(database), FOREIGN_OPTIONS)) {
              copy.in(database).run(update);
            }
          }
          return true;
        });
  }

  @Override
  public LinkStatus follow(UpgradeStep step, ActionContext context) {
    return onFencedServer(
        step,
        context,
        (writer, fenced) -> {
          if (new WriteFence(writer).isClosed()) {
            return new LinkStatus(LinkState.WRITER_FENCED, Optional.empty(), "");
          }
          new WriteFence(fenced).disconnectStrayClients();
          // What is left of the other direction would send each change back.
          List<String> databases = fenced.replicatedDatabases();
          for (String database : databases) {
            DatabaseLink.unsubscribe(writer, database);
          }
          fenced.dropSlots(UpgradeTraces.PREFIX);
          var all = new ArrayList<LinkStatus>();
          for (String database : databases) {
            new DatabaseLink(writer, fenced, database).ensureRunning(context);
            // A backup of the fenced set should not hand out used values either.
            DerivedData.copySequences(writer.in(database), fenced.in(database));
          }
          for (String database : databases) {
            all.add(new DatabaseLink(writer, fenced, database).status());
          }
          LinkStatus link = worst(all);
          return link.state() != LinkState.FOLLOWING
              ? link
              : new HandOver(writer, fenced, step)
                  .findObstacle()
                  .map(obstacle -> new LinkStatus(LinkState.BLOCKED, link.lag(), obstacle))
                  .orElse(link);
        });
  }

  private static LinkStatus worst(List<LinkStatus> all) {
    return all.stream()
        .max(
            Comparator.comparing(LinkStatus::state)
                .thenComparing(link -> link.lag().orElse(UpgradeServer.UNLIMITED)))
        .orElse(new LinkStatus(LinkState.FOLLOWING, Optional.of(Duration.ZERO), ""));
  }

  @Override
  public void prepareHandOver(UpgradeStep step, ActionContext context) {
    onFencedServer(
        step,
        context,
        (writer, fenced) -> {
          new HandOver(writer, fenced, step).prepare();
          return true;
        });
  }

  @Override
  public void handOver(UpgradeStep step, ActionContext context) {
    onFencedServer(
        step,
        context,
        (writer, fenced) -> {
          new HandOver(writer, fenced, step).run();
          return true;
        });
  }

  @Override
  public void open(UpgradeStep step, ActionContext context) {
    onServer(
        context,
        local -> {
          local.beginAtOnce(step);
          new WriteFence(local).open(step);
          return true;
        });
  }

  @Override
  public void detach(UpgradeStep step, ActionContext context) {
    onFencedServer(
        step,
        context,
        (writer, fenced) -> {
          // The finish ends the way back, so its last move must be possible.
          new HandOver(writer, fenced, step).requireNoObstacle();
          for (String database : fenced.replicatedDatabases()) {
            new DatabaseLink(writer, fenced, database).detach();
          }
          fenced.dropSlots(UpgradeTraces.PREFIX);
          // pg_upgrade can't restore a read-only database. The limit and the triggers stay.
          fenced.maintenance().run(UpgradeTraces.RESTORE_READ_ONLY_DEFAULT);
          return true;
        });
  }

  @Override
  public void cleanUp(UpgradeStep step, ActionContext context) {
    onServer(
        context,
        local -> {
          if (!local.isStandby()) {
            local.beginAtOnce(step);
            if (new WriteFence(local).isClosed()) {
              throw PluginException.user(
                  "%s is fenced, so it may lack writes.".formatted(local.name()));
            }
            for (String database : local.databases()) {
              DatabaseLink.unsubscribe(local, database);
              SchemaFreeze.of(local, database).remove();
            }
            local.maintenance().run(UpgradeTraces.FORGET);
          }
          // A previous primary keeps its slots as a standby.
          local.dropSlots(UpgradeTraces.PREFIX);
          // Otherwise the next upm upgrade would stop the set.
          FileWork.run(
              "the preparation can't be deleted",
              () -> new UpgradePreparation(context.instance()).discard());
          return true;
        });
  }

  private static <T> T onFencedServer(UpgradeStep step, ActionContext context, PairStep<T> work) {
    return onPair(
        step,
        context,
        (writer, local) -> {
          if (!new WriteFence(local).isClosed()) {
            throw PluginException.user(
                "%s is not fenced, so it must not follow %s."
                    .formatted(local.name(), writer.name()));
          }
          return work.run(writer, local);
        });
  }

  private static <T> T onPair(UpgradeStep step, ActionContext context, PairStep<T> work) {
    return onServer(
        context,
        local -> {
          local.begin(step);
          try (UpgradeServer peer = UpgradeServer.peer(step, context)) {
            peer.requirePrimary();
            return work.run(peer, local);
          }
        });
  }

  private static <T> T onServer(ActionContext context, LocalStep<T> work) {
    try (UpgradeServer local = UpgradeServer.local(context)) {
      return work.run(local);
    } catch (SQLException e) {
      throw PluginException.retryable("A statement has failed: " + PostgresFailure.message(e), e);
    }
  }
}
