package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.binlog.RestorePointStatement;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.dump.SessionDefaults;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Exports tables or a database with {@link MysqlRecoveryExport}, and loads it with {@link
 * MysqlRecoveryLoad}.
 */
public final class MysqlRecoveryEngine implements RecoveryEngine {
  /** Both terms use the statement's start time, so their difference is constant. */
  private static final String START_TIME =
      "SELECT UNIX_TIMESTAMP() - variable_value FROM performance_schema.global_status WHERE variable_name = 'Uptime'";

  /**
   * The server keeps the definitions of a statement's tables in memory until it ends. A recovery
   * can't name more tables than this, so only a whole database needs several statements.
   */
  public static final int TABLES_PER_STATEMENT = 1000;

  private final EventRefresh events;
  private final int tablesPerStatement;

  public MysqlRecoveryEngine(EventRefresh events) {
    this(events, TABLES_PER_STATEMENT);
  }

  public MysqlRecoveryEngine(EventRefresh events, int tablesPerStatement) {
    this.events = events;
    this.tablesPerStatement = tablesPerStatement;
  }

  /** The export only reads, so it needn't wait until a temporary server is writable. */
  @Override
  public Optional<String> writableRunId(ActionContext context) throws SQLException {
    try (MysqlSession server = LocalMysql.open(context)) {
      return server.isWritable() || RecoveryActions.isTemporary(context.instance())
          ? Optional.of(server.value(START_TIME))
          : Optional.empty();
    }
  }

  @Override
  public Path logDirectory(ActionContext context) {
    return MysqlDataLayout.of(context.instance()).binaryLogs();
  }

  @Override
  public List<String> databases(ActionContext context) throws SQLException {
    try (MysqlSession server = LocalMysql.open(context)) {
      return new SchemaCatalog(server).databases();
    }
  }

  @Override
  public List<TableName> tables(String database, ActionContext context) throws SQLException {
    try (MysqlSession server = LocalMysql.open(context)) {
      return new SchemaCatalog(server)
          .tables(database).stream().map(name -> new TableName("", name)).toList();
    }
  }

  @Override
  public Export export(Subject subject, NewBackup dump, ActionContext context) throws SQLException {
    // A large row needs the load's max_allowed_packet in order to be printed.
    try (SessionDefaults limits = SessionDefaults.forDump(context);
        SessionDefaults packets = SessionDefaults.forLoad(context);
        MysqlSession server = LocalMysql.open(context);
        RecoveryTransfer transfer = new RecoveryTransfer(context)) {
      server.within(RecoverySession.TOTAL_TIMEOUT);
      return new MysqlRecoveryExport(subject, server, transfer)
          .storeIn(dump, new RecoveryProgress(context));
    } catch (SQLException e) {
      RecoverySession.throwIfInterrupted(e);
      throw e;
    }
  }

  @Override
  public RecoveredData load(Subject subject, FoundBackup dump, ActionContext context)
      throws SQLException {
    try (RecoverySession session = RecoverySession.takeOver(subject.id(), context);
        RecoveryTransfer transfer = new RecoveryTransfer(context)) {
      return new MysqlRecoveryLoad(subject, transfer.getSchema(dump), session, tablesPerStatement)
          .run(() -> transfer.loadRows(dump, session.staging()), events);
    } catch (SQLException e) {
      RecoverySession.throwIfInterrupted(e);
      throw e;
    }
  }

  @Override
  public void discard(String id, String database, ActionContext context) throws SQLException {
    try (RecoverySession session = RecoverySession.takeOver(id, context)) {
      new StagingJournal(session, tablesPerStatement).discard();
    }
  }

  /**
   * A statement that times out in the client could still be logged, so the server gives up first.
   */
  @Override
  public void createRestorePoint(String name, ActionContext context) throws SQLException {
    try (MysqlSession server = LocalMysql.open(context)) {
      server.run("SET lock_wait_timeout = " + LocalMysql.TIMEOUT.dividedBy(3).toSeconds());
      server.run(RestorePointStatement.of(name));
    }
  }

  @Override
  public String describe(SQLException failure) {
    return RecoverySession.describe(failure);
  }
}
