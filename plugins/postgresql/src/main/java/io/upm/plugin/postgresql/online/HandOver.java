package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.postgresql.importing.DerivedData;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.spi.PluginException;
import io.upm.spi.capability.UpgradeStep;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives the fenced server all that the writer has. Both are fenced afterwards, and the runtime
 * opens one of them.
 *
 * <p>The reverse slots are created beforehand. They also get the changes that the fenced server
 * applies meanwhile, so the old writer's subscriptions begin at a later position.
 */
record HandOver(UpgradeServer writer, UpgradeServer fenced, UpgradeStep step) {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
  private static final Duration SMALL_LAG = Duration.ofSeconds(1);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(1);

  void prepare() throws SQLException {
    // A delayed call of the previous step would drop the new slots.
    new WriteFence(fenced).recordEpoch(step);
    requireNoObstacle();
    new SharedDefinitions(writer, fenced).requireSameTables();
    List<DatabaseLink> links = completeLinks(fenced.replicatedDatabases());
    for (DatabaseLink link : links) {
      DerivedData.refreshViews(writer.in(link.database()), fenced.in(link.database()));
      fenced.recreateSlot(link.database());
    }
    long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
    for (DatabaseLink link : links) {
      while (!link.awaitCatchUp(SMALL_LAG)) {
        if (System.nanoTime() - deadline >= 0) {
          throw PluginException.user(
              "%s has been more than a second behind for a minute. The writes can move when the load is lower."
                  .formatted(fenced.name()));
        }
      }
    }
  }

  void run() throws SQLException {
    List<DatabaseLink> links = completeLinks(fenced.linkedDatabases());
    for (String database : writer.databasesOfClients()) {
      writer.in(database);
    }
    writer.begin(step);
    var pause = new WritePause(MAX_PAUSE, "Try again when the load is lower.");
    writer.within(MAX_PAUSE.plusSeconds(1));
    fenced.within(MAX_PAUSE.plusSeconds(1));
    new WriteFence(writer).close(step, fenced);
    if (ImportCatalog.isTrue(writer.maintenance(), "count(*) > 0 FROM pg_prepared_xacts")) {
      throw PluginException.user(
          "%s has prepared transactions, which can't move. Commit them or roll them back."
              .formatted(writer.name()));
    }
    for (DatabaseLink link : links) {
      String awaited = fenced.name() + " to catch up";
      if (!link.awaitCatchUp(pause.remaining(awaited))) {
        throw pause.exceeded(awaited);
      }
      DerivedData.copySequences(writer.in(link.database()), fenced.in(link.database()));
    }
    requireNoObstacle();
    new SharedDefinitions(writer, fenced).copyPasswords();
    recordReverseStart(links);
    writer.awaitReplicas(step.peerReplicas(), pause);
    fenced.awaitReplicas(step.replicas(), pause);
  }

  private void recordReverseStart(List<DatabaseLink> links) throws SQLException {
    // This commit also flushes the subscriptions' asynchronous ones.
    new WriteFence(fenced).recordEpoch(step);
    var start =
        new LinkRecord.Pending(
            fenced.timeline(), fenced.maintenance().value("SELECT pg_current_wal_insert_lsn()"));
    for (DatabaseLink link : links) {
      new DatabaseLink(fenced, writer, link.database()).record(start);
    }
  }

  private List<DatabaseLink> completeLinks(List<String> databases) throws SQLException {
    var links = new ArrayList<DatabaseLink>();
    for (String database : databases) {
      var link = new DatabaseLink(writer, fenced, database);
      if (!link.isComplete()) {
        throw PluginException.user(
            "Database %s of %s has to be copied again first.".formatted(database, fenced.name()));
      }
      links.add(link);
    }
    return links;
  }

  /** Says what clients have done on the writer that the replication doesn't carry. */
  Optional<String> findObstacle() throws SQLException {
    List<String> data = new OnlineObstacles(writer, step).findUnreplicatedData();
    return data.isEmpty()
        ? new SharedDefinitions(writer, fenced).findDifferentGlobals()
        : Optional.of(
            "%s Save those data, and delete them on %s. You can load them again after the upgrade."
                .formatted(String.join(" ", data), writer.name()));
  }

  void requireNoObstacle() throws SQLException {
    Optional<String> obstacle = findObstacle();
    if (obstacle.isPresent()) {
      throw PluginException.user(obstacle.get());
    }
  }
}
