package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.client.LoginSockets;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportSource;
import io.upm.plugin.kit.importing.PublicRoots;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.PublicCaFile;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.postgresql.Driver;

/** Connects to the two servers of an import, with the same settings for the text of values. */
final class PostgresImportServers {
  /** Copies and comparisons take as long as the data needs. */
  static final Duration UNLIMITED = Duration.ofDays(20);

  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);
  private static final String ROOT_CERTIFICATES = "sslrootcert";
  private static final String SETTINGS =
      """
      SET role = none; SET search_path = pg_catalog; SET statement_timeout = 0; SET lock_timeout = '20s';
      SET default_transaction_read_only = off; SET default_transaction_isolation = 'read committed';
      SET standard_conforming_strings = on; SET idle_in_transaction_session_timeout = 0; SET synchronous_commit = on;
      SET row_security = off; SET TimeZone = 'UTC'; SET DateStyle = 'ISO, MDY'; SET IntervalStyle = postgres;
      SET extra_float_digits = 3; SET bytea_output = hex; SET lc_monetary = 'C'; SET array_nulls = on; SET xmloption = content;
      SET quote_all_identifiers = off;
      SELECT set_config(name, '0', false) FROM pg_settings WHERE name IN ('idle_session_timeout', 'transaction_timeout')
      """;

  private final ImportSource source;
  private final ActionContext context;
  private final boolean usesPublicCas;
  private final String name;
  private final String sourceDatabase;
  private final String targetDatabase;

  PostgresImportServers(ImportParameters parameters, ActionContext context) {
    this.source =
        ImportSource.of(
            parameters, context, 5432, () -> runsUnverified(context, parameters.objectName()));
    this.context = context;
    this.usesPublicCas =
        source.tls() == ImportSource.Tls.VERIFY && source.ca().equals(PublicRoots.pem());
    this.name = parameters.objectName();
    this.sourceDatabase = Objects.requireNonNullElse(parameters.database(), "");
    this.targetDatabase = Objects.requireNonNullElse(parameters.targetDatabase(), sourceDatabase);
    if (sourceDatabase.isEmpty()) {
      throw PluginException.user(
          "The source names no database. Add it to the address, as in postgresql://USER@HOST/DATABASE.");
    }
  }

  private static boolean runsUnverified(ActionContext context, String name) {
    try (var local =
        PostgresSession.openLocal(context.instance(), context.accounts(), LOGIN_TIMEOUT)) {
      return !local
          .rows(
              "SELECT 1 FROM pg_subscription WHERE subname::text = ? AND strpos(subconninfo, ?) > 0",
              name,
              " sslmode=" + Quoted.connection("require"))
          .isEmpty();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  /** Returns the name of the import's schema, publication, slot, subscription and triggers. */
  String name() {
    return name;
  }

  String sourceDatabase() {
    return sourceDatabase;
  }

  String targetDatabase() {
    return targetDatabase;
  }

  /** Opens a superuser's session on the local server, which must be the primary. */
  SqlSession openLocal(String database) throws SQLException {
    PostgresLogin login = PostgresLogin.administrator(context.instance(), context.accounts());
    PostgresSession session = PostgresSession.open(login.withDatabase(database), LOGIN_TIMEOUT);
    try {
      if (session.inRecovery()) {
        throw PluginException.retryable(
            "This unit is a standby, or is still starting. Wait until the UnitSet is ready, and try again.",
            null);
      }
      session.prepareForDdl();
      session.run(Unlogged.NO_SAMPLING + ";" + SETTINGS);
      // The imported event triggers must not fire for the import's own DDL.
      session.run("SET session_replication_role = replica");
      session.within(UNLIMITED);
      return session;
    } catch (SQLException | RuntimeException e) {
      session.close();
      throw e;
    }
  }

  SqlSession openTarget() throws SQLException {
    return openLocal(targetDatabase);
  }

  SqlSession openMaintenance() throws SQLException {
    return openLocal(PostgresLogin.MAINTENANCE);
  }

  /** Call it after a local session was opened, which unregisters the driver. */
  SqlSession openSource() throws SQLException {
    var session = new SqlSession(connectToSource(), UNLIMITED);
    try {
      session.run(SETTINGS);
      return session;
    } catch (SQLException e) {
      session.close();
      throw e;
    }
  }

  private Connection connectToSource() {
    var properties = new Properties();
    properties.putAll(tlsOptions());
    properties.setProperty("user", source.user());
    properties.setProperty("password", source.password().reveal());
    properties.setProperty("ApplicationName", name);
    properties.setProperty("gssEncMode", "disable");
    properties.setProperty("prepareThreshold", "0");
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("logServerErrorDetail", "false");
    properties.setProperty("socketFactory", LoginSockets.class.getName());
    properties.setProperty(
        LoginSockets.DEADLINE, Long.toString(System.nanoTime() + LOGIN_TIMEOUT.toNanos()));
    String host = source.host().contains(":") ? "[" + source.host() + "]" : source.host();
    String url =
        "jdbc:postgresql://%s:%d/%s"
            .formatted(
                host, source.port(), URLEncoder.encode(sourceDatabase, StandardCharsets.UTF_8));
    try {
      Connection connection = new Driver().connect(url, properties);
      if (connection == null) {
        throw new SQLException("the host name is not valid");
      }
      return connection;
    } catch (SQLException e) {
      throw source.loginFailed(PostgresFailure.message(e), e);
    }
  }

  /** The CA is on the data volume, because the subscription needs it after a restart. */
  private Map<String, String> tlsOptions() {
    return switch (source.tls()) {
      case DISABLE -> Map.of("sslmode", "disable");
      case REQUIRE -> Map.of("sslmode", "require");
      case VERIFY -> Map.of("sslmode", "verify-full", ROOT_CERTIFICATES, saveCa().toString());
    };
  }

  private Path saveCa() {
    return usesPublicCas
        ? PublicCaFile.write(context.instance())
        : FileWork.get(
            "the source's CA can't be saved", () -> OwnerOnly.update(caFile(), source.ca()));
  }

  private Path caFile() {
    return context.instance().layout().data().resolve(name + ".crt");
  }

  void deleteCaFile() {
    FileWork.run("the source's CA can't be deleted", () -> Files.deleteIfExists(caFile()));
  }

  /** Returns a connection string for a program, and writes the password file that it names. */
  String sourceConninfo(Path passfile) {
    return conninfo(
        tlsOptions(),
        "passfile",
        Passfile.write(passfile, Map.of(source.user(), source.password())).toString());
  }

  /** Returns a connection string with the password, so that it also works on a promoted standby. */
  String subscriptionConninfo() {
    var tls = new TreeMap<>(tlsOptions());
    if (usesPublicCas) {
      tls.put(ROOT_CERTIFICATES, PublicCaFile.pathInServer(context.instance()).toString());
    }
    return conninfo(tls, "password", source.password().reveal());
  }

  private String conninfo(Map<String, String> tls, String passwordOption, String value) {
    var options = new TreeMap<>(tls);
    options.putAll(
        Map.of(
            "host",
            source.host(),
            "port",
            Integer.toString(source.port()),
            "user",
            source.user(),
            "dbname",
            sourceDatabase,
            "connect_timeout",
            "15",
            passwordOption,
            value,
            "options",
            "-c statement_timeout=0 -c idle_in_transaction_session_timeout=0 -c row_security=off"));
    return options.entrySet().stream()
        .map(option -> option.getKey() + "=" + Quoted.connection(option.getValue()))
        .collect(Collectors.joining(" "));
  }
}
