package io.upm.plugin.proxysql.client;

import com.mysql.cj.NativeSession;
import com.mysql.cj.TransactionEventHandler;
import com.mysql.cj.conf.DefaultPropertySet;
import com.mysql.cj.conf.HostInfo;
import com.mysql.cj.exceptions.CJException;
import com.mysql.cj.protocol.Resultset;
import com.mysql.cj.protocol.a.NativeMessageBuilder;
import com.mysql.cj.protocol.a.ResultsetFactory;
import com.mysql.cj.result.Field;
import com.mysql.cj.result.Row;
import com.mysql.cj.telemetry.NoopTelemetryHandler;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.spi.Password;
import io.upm.spi.topology.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/**
 * A session with ProxySQL's admin interface or with MySQL. It uses Connector/J's protocol layer,
 * because the admin interface refuses the queries that a JDBC connection begins with. For one
 * thread at a time.
 */
public final class WireSession implements AutoCloseable {
  private static final int ACCESS_DENIED = 1045;

  private final NativeSession session;

  /** What a session connects to. */
  public enum Peer {
    /** The admin interface in the same Pod. */
    LOCAL_PROXY,
    REMOTE_PROXY,
    MYSQL
  }

  private WireSession(NativeSession session) {
    this.session = session;
  }

  /** Logs in. The timeout applies to each exchange. */
  public static WireSession open(
      Peer peer, Endpoint server, String user, Password password, Duration timeout)
      throws SQLException {
    return open(peer, server, ReportedCas.NONE, user, password, timeout);
  }

  /** Logs in. If there are CAs, it requires TLS and a certificate from one of them. */
  public static WireSession open(
      Peer peer, Endpoint server, ReportedCas cas, String user, Password password, Duration timeout)
      throws SQLException {
    String millis = Long.toString(Math.max(1, timeout.toMillis()));
    var properties = new Properties();
    properties.putAll(
        Map.of(
            "connectTimeout",
            millis,
            "socketTimeout",
            millis,
            "characterEncoding",
            "UTF-8",
            "sslMode",
            peer == Peer.LOCAL_PROXY ? "DISABLED" : "PREFERRED",
            "fallbackToSystemTrustStore",
            "false",
            "fallbackToSystemKeyStore",
            "false",
            "allowPublicKeyRetrieval",
            "true",
            "connectionAttributes",
            "none",
            "logger",
            "com.mysql.cj.log.NullLogger",
            "openTelemetry",
            "DISABLED"));
    if (peer != Peer.MYSQL) {
      // ProxySQL accepts this for hashed passwords without TLS, whatever its default plugin is.
      properties.setProperty("defaultAuthenticationPlugin", "mysql_native_password");
    }
    VerifiedWireSockets.configure(properties, cas);
    var settings = new DefaultPropertySet();
    settings.initializeProperties(properties);
    var host = new HostInfo(() -> "", server.host(), server.port(), user, "");
    var session = new NativeSession(host, settings);
    session.setTelemetryHandler(NoopTelemetryHandler.getInstance());
    try {
      session.connect(host, user, password.reveal(), "", 0, new NoTransactions());
      return new WireSession(session);
    } catch (IOException | CJException e) {
      session.forceClose();
      throw failure(e);
    }
  }

  public static boolean isAccessDenied(SQLException failure) {
    return failure.getErrorCode() == ACCESS_DENIED
        && String.valueOf(failure.getMessage()).contains("Access denied");
  }

  /** Whether the server answered with an error, rather than not at all. */
  public static boolean isRefusal(SQLException failure) {
    return failure.getErrorCode() != 0;
  }

  public void setTimeout(Duration timeout) throws SQLException {
    try {
      session.setSocketTimeout((int) timeout.toMillis());
    } catch (CJException e) {
      throw failure(e);
    }
  }

  /** Runs a statement, and returns its rows by lower-case column name. NULL is the empty text. */
  public List<Map<String, String>> run(String sql) throws SQLException {
    try {
      var protocol = session.getProtocol();
      var request =
          new NativeMessageBuilder(session.getServerSession().supportsQueryAttributes())
              .buildComQuery(null, session, sql);
      Resultset result =
          protocol.readAllResults(
              -1,
              false,
              protocol.sendCommand(request, false, 0),
              false,
              null,
              new ResultsetFactory(Resultset.Type.FORWARD_ONLY, null));
      var rows = new ArrayList<Map<String, String>>();
      while (result.hasRows() && result.getRows().hasNext()) {
        rows.add(values(result.getColumnDefinition().getFields(), result.getRows().next()));
      }
      return rows;
    } catch (IOException | CJException e) {
      throw failure(e);
    }
  }

  public void runAll(List<String> statements) throws SQLException {
    for (String statement : statements) {
      run(statement);
    }
  }

  /** Returns the first column of the first row, or the empty text. */
  public String value(String sql) throws SQLException {
    return run(sql).stream().flatMap(row -> row.values().stream()).findFirst().orElse("");
  }

  /** Returns the second column by the first. */
  public Map<String, String> pairs(String sql) throws SQLException {
    var pairs = new HashMap<String, String>();
    run(sql).stream()
        .map(row -> List.copyOf(row.values()))
        .forEach(row -> pairs.put(row.get(0), row.get(1)));
    return pairs;
  }

  private static Map<String, String> values(Field[] columns, Row row) {
    var values = new LinkedHashMap<String, String>();
    for (int at = 0; at < columns.length; at++) {
      byte[] value = row.getBytes(at);
      values.put(
          columns[at].getName().toLowerCase(Locale.ROOT),
          value == null ? "" : new String(value, StandardCharsets.UTF_8));
    }
    return values;
  }

  private static SQLException failure(Exception failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return new SQLException(
        String.valueOf(root.getMessage()).lines().findFirst().orElse(""),
        "",
        failure instanceof CJException answer ? answer.getVendorCode() : 0,
        root);
  }

  @Override
  public void close() {
    session.quit();
  }

  private static final class NoTransactions implements TransactionEventHandler {
    @Override
    public void transactionBegun() {}

    @Override
    public void transactionCompleted() {}
  }
}
