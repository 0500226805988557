package io.upm.plugin.mysql.importing;

import com.mysql.cj.jdbc.MysqlDataSource;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.plugin.kit.importing.ImportSource;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.OptionFiles;
import io.upm.plugin.mysql.dump.LoadRules;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/** Connects to the two servers of an import, with the same settings for the text of values. */
final class MysqlImportServers {
  /** Copies and comparisons take as long as the data needs. */
  static final Duration UNLIMITED = Duration.ofDays(20);

  private static final int LOGIN_TIMEOUT_MILLIS = 15_000;

  /** Java reads the certificates of a store only with a password. They are not secret. */
  private static final String TRUST_STORE_PASSWORD = "public";

  private static final String SETTINGS =
      "SET NAMES utf8mb4, SESSION sql_mode = '', SESSION autocommit = 1, SESSION time_zone = '+00:00',"
          + " SESSION transaction_isolation = 'REPEATABLE-READ', SESSION max_execution_time = 0, SESSION lock_wait_timeout = 60,"
          + " SESSION wait_timeout = 1728000, SESSION sql_big_selects = 1, SESSION sql_select_limit = 18446744073709551615";

  private final ImportSource source;
  private final ActionContext context;
  private final String name;
  private final boolean trustsOwners;

  MysqlImportServers(ImportParameters parameters, ActionContext context) {
    this.source =
        ImportSource.of(
            parameters,
            context,
            MysqlEngine.MYSQL.number(),
            () -> runsUnverified(context, parameters.objectName()));
    this.context = context;
    this.name = parameters.objectName();
    this.trustsOwners = parameters.trustsOwners();
  }

  private static boolean runsUnverified(ActionContext context, String channel) {
    return LocalMysql.query(
        context,
        target ->
            target.rows("SHOW REPLICA STATUS").stream()
                .anyMatch(row ->
                    channel.equals(row.get("channel_name"))
                        && "No".equals(row.get("source_ssl_verify_server_cert"))));
  }

  boolean trustsOwners() {
    return trustsOwners;
  }

  /** Returns the name of the import's channel, and of the database with its state. */
  String name() {
    return name;
  }

  ImportSource source() {
    return source;
  }

  MysqlSession openTarget() throws SQLException {
    return configure(LocalMysql.open(context));
  }

  /** Call it after the target was opened, which stops the driver's cleanup thread. */
  SqlSession openSource() throws SQLException {
    var server = new MysqlDataSource();
    server.setServerName(source.host());
    server.setPortNumber(source.port());
    server.setUser(source.user());
    server.setPassword(source.password().reveal());
    server.setCharacterEncoding("UTF-8");
    server.setConnectTimeout(LOGIN_TIMEOUT_MILLIS);
    server.setSocketTimeout(LOGIN_TIMEOUT_MILLIS);
    server.setSslMode(sslMode());
    server.setFallbackToSystemTrustStore(false);
    server.setFallbackToSystemKeyStore(false);
    server.setAllowPublicKeyRetrieval(true);
    server.setTcpKeepAlive(true);
    server.setConnectionAttributes("none");
    server.setLogger("com.mysql.cj.log.Slf4JLogger");
    if (source.tls() == ImportSource.Tls.VERIFY) {
      server.setTrustCertificateKeyStoreUrl(
          FileWork.get("the source's CA can't be saved", this::saveCa).toUri().toString());
      server.setTrustCertificateKeyStoreType("PKCS12");
      server.setTrustCertificateKeyStorePassword(TRUST_STORE_PASSWORD);
    }
    SqlSession session;
    try {
      session =
          new SqlSession(server.getConnection(), UNLIMITED) {
            @Override
            protected int streamingFetchSize() {
              return MysqlSession.STREAMING;
            }
          };
    } catch (SQLException e) {
      boolean isTls =
          NetworkFailure.causes(e)
              .anyMatch(cause ->
                  cause instanceof SSLException
                      || String.valueOf(cause.getMessage()).contains("SSL"));
      throw source.loginFailed(isTls ? "the TLS handshake failed" : MysqlFailure.describe(e), e);
    }
    return configure(session);
  }

  private static <S extends SqlSession> S configure(S session) throws SQLException {
    try {
      session.run(SETTINGS);
      session.within(UNLIMITED);
      return session;
    } catch (SQLException e) {
      session.close();
      throw e;
    }
  }

  private String sslMode() {
    return switch (source.tls()) {
      case VERIFY -> "VERIFY_IDENTITY";
      case REQUIRE -> "REQUIRED";
      case DISABLE -> "DISABLED";
    };
  }

  /** Saves the CA in PEM for MySQL's programs, and returns a trust store for the driver. */
  private Path saveCa() throws IOException {
    OwnerOnly.update(file(".crt"), source.ca());
    var bytes = new ByteArrayOutputStream();
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate certificate : X509Certificates.parsePem(source.ca())) {
        store.setCertificateEntry("ca-" + store.size(), certificate);
      }
      store.store(bytes, TRUST_STORE_PASSWORD.toCharArray());
    } catch (GeneralSecurityException e) {
      throw PluginException.user(
          "The source's CA is not a valid certificate in PEM. Check --ca-file.", e);
    }
    OwnerOnly.write(file(".p12"), bytes.toByteArray());
    return file(".p12");
  }

  /** Returns the path of a temporary file, which the next action creates again if necessary. */
  Path file(String suffix) {
    return context.instance().layout().run().resolve(name + suffix);
  }

  /** Returns the lines of mysqldump's option file. */
  List<String> sourceOptions() {
    var lines =
        new ArrayList<>(options(source.host(), source.port(), source.user(), source.password()));
    lines.add("ssl-mode=" + sslMode());
    if (source.tls() == ImportSource.Tls.VERIFY) {
      lines.add("ssl-ca=" + OptionFiles.quoted(file(".crt").toString()));
    }
    return lines;
  }

  /** Returns the lines of the option file for the client that loads the dump. */
  List<String> targetOptions() {
    MysqlLogin login = MysqlLogin.administrator(context.instance(), context.accounts());
    var lines =
        new ArrayList<>(options(login.host(), login.port(), login.user(), login.password()));
    lines.add("init-command=" + OptionFiles.quoted(LoadRules.initCommand(context.instance())));
    return lines;
  }

  private static List<String> options(String host, int port, String user, Password password) {
    return List.of(
        "[client]",
        "protocol=tcp",
        "get-server-public-key",
        "host=" + OptionFiles.quoted(host),
        "port=" + port,
        "user=" + OptionFiles.quoted(user),
        "password=" + OptionFiles.quoted(password.reveal()));
  }
}
