package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.client.LoginSockets;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.client.VerifiedSockets;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.SslMode;

/**
 * A connection to one database. Booleans are read as {@code t} and {@code f}. Names are looked up
 * only in {@code pg_catalog}, so that no user-defined code runs as the superuser.
 */
public final class PostgresSession extends SqlSession {
  /** The {@code application_name} of UPM's own sessions. */
  public static final String APPLICATION = "upm";

  /**
   * Overrides what users may have set for their own sessions, which must not end or block UPM's.
   */
  static final String OPTIONS =
      "-c search_path=pg_catalog -c statement_timeout=0 -c lock_timeout=0 -c idle_session_timeout=0"
          + " -c default_transaction_read_only=off -c default_transaction_isolation=read\\ committed"
          + " -c standard_conforming_strings=on -c client_connection_check_interval=1000 -c jit=off"
          + " -c idle_in_transaction_session_timeout=0 -c array_nulls=on -c quote_all_identifiers=off";

  private static final String NO_LIBRARIES =
      " -c session_preload_libraries= -c local_preload_libraries=";

  /** The same settings as {@code PGOPTIONS}, for a program that logs in as the superuser. */
  static final String SUPERUSER_OPTIONS = OPTIONS + NO_LIBRARIES;

  private static final Duration FIRST_ADMISSION_PAUSE = Duration.ofMillis(20);

  private static final Driver DRIVER = createUnregisteredDriver();

  private final PGConnection connection;
  private final Map<String, List<Map<String, String>>> constantRows = new HashMap<>();

  private PostgresSession(Connection connection, Duration timeout) throws SQLException {
    super(connection, timeout);
    this.connection = connection.unwrap(PGConnection.class);
  }

  /**
   * Lets the server keep the plans of this session's statements. Planning a query of the system
   * views takes several times as long as running it. This is not the default, because the source of
   * an import may be behind a pooler.
   */
  public PostgresSession cachingPlans() {
    connection.setPrepareThreshold(1);
    return this;
  }

  /**
   * Loading the driver has registered it with DriverManager, which would keep the plugin from being
   * unloaded.
   */
  private static Driver createUnregisteredDriver() {
    try {
      if (Driver.isRegistered()) {
        Driver.deregister();
      }
      return new Driver();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Logs in, with TLS if the server offers it. A superuser can log in even while a preloaded
   * session library is broken, so that UPM can still revert that setting and fail over.
   *
   * @param timeout for the login and all statements together, until {@link #within} changes it
   */
  public static PostgresSession open(PostgresLogin login, Duration timeout) throws SQLException {
    return open(login, SslMode.PREFER, timeout);
  }

  /**
   * Logs in over the Pod's loopback interface, with TLS only if the server demands it. TLS would
   * cost more than a periodic check itself.
   */
  public static PostgresSession openForMonitoring(PostgresLogin local, Duration timeout)
      throws SQLException {
    return open(local, SslMode.ALLOW, timeout);
  }

  private static PostgresSession open(PostgresLogin login, SslMode tls, Duration timeout)
      throws SQLException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      return connect(login, tls, OPTIONS, deadline);
    } catch (SQLException refusal) {
      if (!PostgresFailure.mayBeCausedByLibrary(refusal)) {
        throw refusal;
      }
      try {
        return connect(login, tls, SUPERUSER_OPTIONS, deadline);
      } catch (SQLException secondFailure) {
        refusal.addSuppressed(secondFailure);
        throw refusal;
      }
    }
  }

  /**
   * Logs in and out with settings that apply only to this login, to check that they allow logins.
   */
  public static void tryLogin(PostgresLogin login, Map<String, String> settings, Duration timeout)
      throws SQLException {
    var options = new StringBuilder(OPTIONS);
    settings.forEach((name, value) ->
        options.append(" -c ").append((name + "=" + value).replaceAll("[\\\\\\s]", "\\\\$0")));
    connect(login, SslMode.PREFER, options.toString(), System.nanoTime() + timeout.toNanos())
        .close();
  }

  private static PostgresSession connect(
      PostgresLogin login, SslMode tls, String options, long deadline) throws SQLException {
    var properties = new Properties();
    properties.setProperty("user", login.user());
    properties.setProperty("password", login.password().reveal());
    properties.setProperty("ApplicationName", APPLICATION);
    properties.setProperty("options", options);
    properties.setProperty("assumeMinServerVersion", "15");
    properties.setProperty("sslmode", tls.value);
    properties.setProperty("gssEncMode", "disable");
    properties.setProperty("prepareThreshold", "0");
    properties.setProperty("preferQueryMode", "extendedCacheEverything");
    properties.setProperty("binaryTransfer", "false");
    // Details may quote values of a statement.
    properties.setProperty("logServerErrorDetail", "false");
    properties.setProperty("socketFactory", LoginSockets.class.getName());
    properties.setProperty(LoginSockets.DEADLINE, Long.toString(deadline));
    VerifiedSockets.configure(properties, login.cas());
    String host = login.host().contains(":") ? "[" + login.host() + "]" : login.host();
    String database = URLEncoder.encode(login.database(), StandardCharsets.UTF_8);
    Connection connection =
        DRIVER.connect(
            "jdbc:postgresql://" + host + ":" + login.port() + "/" + database, properties);
    if (connection == null) {
      throw new SQLException("\"%s\" is not a valid host name".formatted(login.host()));
    }
    var session = new PostgresSession(connection, Duration.ofNanos(deadline - System.nanoTime()));
    try {
      // Older servers would reject this setting among the login options.
      if (connection.getMetaData().getDatabaseMajorVersion() >= 17) {
        session.run("SET transaction_timeout = 0");
      }
      return session;
    } catch (SQLException e) {
      session.close();
      throw e;
    }
  }

  /**
   * Logs in like {@link #open}, but retries while the server rejects this address. With {@code
   * superuser_networks}, a server learns the address of a new Pod only after a moment.
   */
  public static PostgresSession openOnceAdmitted(PostgresLogin login, Duration timeout)
      throws SQLException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (Duration pause = FIRST_ADMISSION_PAUSE; ; pause = pause.multipliedBy(3).dividedBy(2)) {
      try {
        return open(login, Duration.ofNanos(deadline - System.nanoTime()));
      } catch (SQLException e) {
        if (PostgresFailure.rejectedAddress(e).isEmpty()
            || deadline - System.nanoTime() < pause.multipliedBy(2).toNanos()
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        LockSupport.parkNanos(pause.toNanos());
      }
    }
  }

  /** Logs in to the local server as the superuser. */
  public static PostgresSession openLocal(Instance instance, Accounts accounts, Duration timeout)
      throws SQLException {
    return open(PostgresLogin.administrator(instance, accounts), timeout);
  }

  @Override
  protected void reset() throws SQLException {
    run("SELECT pg_advisory_unlock_all(), set_config('idle_session_timeout', '0', false)");
  }

  /** Returns a statement that executes each statement that a query returns. */
  public static String executeEach(String query) {
    return "DO $$DECLARE one text; BEGIN FOR one IN %s LOOP EXECUTE one; END LOOP; END$$"
        .formatted(query);
  }

  /**
   * Prepares a superuser's session for DDL in a user's database. The database's owner may have set
   * a role for all sessions, and may own the function of an event trigger.
   *
   * @throws PluginException of kind USER if such a trigger can't be turned off
   */
  public void prepareForDdl() throws SQLException {
    run(
        """
        SET role = none;
        SELECT set_config(name, CASE name WHEN 'event_triggers' THEN 'off' ELSE 'replica' END, false) FROM pg_settings
        WHERE name IN ('event_triggers', 'session_replication_role')
          AND EXISTS (SELECT %s)
        """
            .formatted(OwnerCode.EVENT_TRIGGERS));
    String refusal =
        value(
            """
            SELECT format('Event trigger %1$I of database %2$I would run a function of user %3$I as the superuser.'
              ' Run in that database: ALTER EVENT TRIGGER %1$I ENABLE. If you trust the function, you can instead run: ALTER FUNCTION %4$s OWNER TO %5$I.',
              evtname, current_database(), rolname, evtfoid::regprocedure, current_user)
            """
                + OwnerCode.UNSTOPPABLE_EVENT_TRIGGERS);
    if (!refusal.isEmpty()) {
      throw PluginException.user(refusal);
    }
  }

  public boolean inRecovery() throws SQLException {
    return value("SELECT pg_is_in_recovery()").equals("t");
  }

  /** Runs a query once per session. It is for results that only a restart of the server changes. */
  public List<Map<String, String>> rowsSinceStart(String sql) throws SQLException {
    List<Map<String, String>> rows = constantRows.get(sql);
    if (rows == null) {
      rows = rows(sql);
      constantRows.put(sql, rows);
    }
    return rows;
  }
}
