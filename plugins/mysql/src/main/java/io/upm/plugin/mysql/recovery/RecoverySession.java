package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.dump.LoadRules;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Runs a recovery's statements on the source. Clients queue behind a statement that waits for a
 * metadata lock, so it gives up after a second, and is repeated after a growing pause.
 */
final class RecoverySession implements AutoCloseable {
  /** The runtime's own timeout normally comes first. */
  static final Duration TOTAL_TIMEOUT = Duration.ofDays(7);

  private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(30);

  /** The pauses add up to about three minutes. */
  private static final int LOCK_ATTEMPTS = 20;

  private static final int UNKNOWN_SESSION = 1094;

  /** A lock wait timeout and a deadlock. */
  private static final Set<Integer> LOCK_ERRORS = Set.of(1205, 1213);

  /** The session was killed, the server is read-only, or its group can't commit. */
  private static final Set<Integer> INTERRUPTIONS =
      Set.of(1290, 1317, 1836, 3100, 3101, 3169, 3796, 3798);

  private static final String DEFAULT_SETTINGS =
      "SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = 'ALLOW_INVALID_DATES,NO_ENGINE_SUBSTITUTION'";

  private final StagingDatabase staging;
  private final ActionContext context;
  private final MysqlSession reader;
  private final VerbatimSession writer;

  private RecoverySession(String id, ActionContext context) throws SQLException {
    this.staging = new StagingDatabase(id);
    this.context = context;
    this.reader = LocalMysql.open(context);
    try {
      this.writer =
          VerbatimSession.open(
              MysqlLogin.administrator(context.instance(), context.accounts()), "mysql");
    } catch (SQLException e) {
      reader.close();
      throw e;
    }
  }

  /**
   * Connects, and ends the sessions of an earlier attempt, whose statements may still be running.
   */
  static RecoverySession takeOver(String id, ActionContext context) throws SQLException {
    var session = new RecoverySession(id, context);
    try {
      session.prepare();
      return session;
    } catch (SQLException | RuntimeException e) {
      session.close();
      throw e;
    }
  }

  private void prepare() throws SQLException {
    endHolderOf(staging.ddlLock());
    for (int part : RecoveryTransfer.PARTS) {
      endHolderOf(staging.rowsLock(part));
    }
    reader.within(TOTAL_TIMEOUT);
    reader.run("SET lock_wait_timeout = 60, wait_timeout = " + TOTAL_TIMEOUT.toSeconds());
    reader.run(SchemaCatalog.COUNT_IN_ONE_THREAD);
    writer.setTimeout(STATEMENT_TIMEOUT);
    send(LoadRules.initCommand(context.instance()));
    send(
        DEFAULT_SETTINGS
            + ", lock_wait_timeout = 1, foreign_key_checks = 0 /*!80400 , restrict_fk_on_non_standard_key = OFF */");
    send("DO GET_LOCK('%s', 0)".formatted(staging.ddlLock()));
  }

  private void endHolderOf(String lock) throws SQLException {
    String query = "SELECT IS_USED_LOCK('%s')".formatted(lock);
    for (String holder = reader.value(query); !holder.isEmpty(); holder = reader.value(query)) {
      try {
        reader.run("KILL " + holder);
      } catch (SQLException e) {
        if (e.getErrorCode() != UNKNOWN_SESSION) {
          throw e;
        }
      }
      reader.pause(Duration.ofMillis(50));
    }
  }

  StagingDatabase staging() {
    return staging;
  }

  RecoveryProgress progress() {
    return new RecoveryProgress(context);
  }

  SchemaCatalog catalog() {
    return new SchemaCatalog(reader);
  }

  void run(String statement) throws SQLException {
    runBytes(Sql.asBytes(statement));
  }

  /** Runs a statement that has one character for each byte. */
  void runBytes(String statement) throws SQLException {
    for (int attempt = 1; !context.cancelled(); attempt++) {
      try {
        send(statement);
        return;
      } catch (SQLException e) {
        if (!LOCK_ERRORS.contains(e.getErrorCode()) || attempt == LOCK_ATTEMPTS) {
          throw e;
        }
      }
      context.progress(
          new ActionContext.Progress(attempt, LOCK_ATTEMPTS, "waiting for another session's lock"));
      reader.pause(Duration.ofSeconds(attempt));
    }
    throw PluginException.retryable("The recovery was cancelled.", null);
  }

  /** Creates an object that the recovery can do without. Returns the server's objection, if any. */
  Optional<String> tryCreate(String statement) throws SQLException {
    return tryCreate(DEFAULT_SETTINGS, Sql.asBytes(statement));
  }

  /**
   * Like {@link #tryCreate(String)}, after a SET statement, and with one character for each byte.
   */
  Optional<String> tryCreate(String settings, String statement) throws SQLException {
    Optional<String> objection = Optional.empty();
    try {
      send(settings);
      runBytes(statement);
    } catch (SQLException e) {
      throwIfInterrupted(e);
      objection = Optional.of(describe(e));
    }
    send(DEFAULT_SETTINGS);
    return objection;
  }

  void setCollation(String database, String collation) throws SQLException {
    if (!catalog().collation(database).orElse(collation).equals(collation)) {
      run("ALTER DATABASE %s COLLATE %s".formatted(Sql.quoted(database), Sql.quoted(collation)));
    }
  }

  private void send(String statement) throws SQLException {
    writer.run(statement.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Throws a retryable exception unless the server has objected to the statement itself. */
  static void throwIfInterrupted(SQLException failure) {
    if (LOCK_ERRORS.contains(failure.getErrorCode())) {
      throw PluginException.retryable(
          "Another session holds a lock on the database or on a related table. End its transaction.",
          failure);
    }
    if (INTERRUPTIONS.contains(failure.getErrorCode())
        || NetworkFailure.isTimeout(failure)
        || String.valueOf(failure.getSQLState()).startsWith("08")) {
      throw MysqlFailure.queryFailed(failure);
    }
  }

  static String describe(SQLException failure) {
    return failure.getErrorCode() == 0
        ? MysqlFailure.describe(failure)
        : "%s (error %d)"
            .formatted(
                MessageText.truncate(String.valueOf(failure.getMessage())), failure.getErrorCode());
  }

  @Override
  public void close() throws SQLException {
    try (reader) {
      writer.close();
    }
  }
}
