package io.upm.plugin.mysql.client;

import com.mysql.cj.jdbc.MysqlDataSource;
import io.upm.plugin.kit.client.ReportedCas;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * Sends statements byte for byte, whatever their character set is. No client parses them, and the
 * server refuses a text that has more than one.
 */
public final class VerbatimSession implements AutoCloseable {
  private final Connection connection;

  private VerbatimSession(MysqlDataSource source, ReportedCas cas) throws SQLException {
    source.setCharacterEncoding("ISO8859_1");
    source.setPasswordCharacterEncoding("UTF-8");
    source.setAllowMultiQueries(false);
    connection =
        MysqlSession.connect(source, cas, System.nanoTime() + LocalMysql.TIMEOUT.toNanos());
  }

  /** Connects to a database whose name is ASCII. */
  public static VerbatimSession open(MysqlLogin login, String database) throws SQLException {
    MysqlDataSource source = MysqlSession.dataSource(login, LocalMysql.TIMEOUT);
    source.setDatabaseName(database);
    return new VerbatimSession(source, login.cas());
  }

  /** Connects to a private server, as a user without a password. */
  public static VerbatimSession open(Path socket, String user) throws SQLException {
    MysqlDataSource source = MysqlSession.socketSource(user);
    return ScopedValue.where(UnixMysqlSockets.PATH, socket)
        .call(() -> new VerbatimSession(source, ReportedCas.NONE));
  }

  /** Sets the timeout of each following statement. */
  public void setTimeout(Duration timeout) throws SQLException {
    connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
  }

  public void run(byte[] text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(new String(text, StandardCharsets.ISO_8859_1));
    }
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
