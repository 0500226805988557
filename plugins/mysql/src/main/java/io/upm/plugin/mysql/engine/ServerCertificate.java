package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.PemStore;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Loads the UnitSet's certificate in place of MySQL's self-signed one. It is loaded into the
 * running server, so an unusable certificate can't prevent a start: the server keeps its previous
 * one (MySQL 8.0 reference manual, 15.1.5, "RELOAD TLS").
 */
final class ServerCertificate {
  /** The health fact that says why the certificate is not loaded. */
  static final String FACT = "certificate";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Retries are rare, because the server logs each rejected certificate. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  private static final String CURRENT_FILES =
      "SELECT @@GLOBAL.ssl_cert AS chain_file, @@GLOBAL.ssl_key AS key_file, @@GLOBAL.ssl_ca AS ca_file";

  private final Accounts accounts;
  private final InstantSource clock;
  private final CertificateRenewal renewal;

  ServerCertificate(AgentContext context) {
    this.accounts = context.accounts();
    this.clock = context.clock();
    this.renewal = new CertificateRenewal(context.clock(), RETRY_DELAY, this::load);
  }

  /**
   * Returns the options for a server that others verify. It must not wait for a probe to load its
   * certificate, because nobody could connect while the agent can't log in.
   */
  static List<String> startOptions(Instance instance) {
    return CertificateFiles.of(instance)
        .filter(files -> PeerVerification.isRequested(instance) && isUsable(files))
        .map(files ->
            List.of(
                "--ssl-cert=" + files.chain(),
                "--ssl-key=" + files.key(),
                "--ssl-ca=" + files.authority().orElseThrow()))
        .orElse(List.of());
  }

  private static boolean isUsable(CertificateFiles files) {
    try {
      return files.authority().isPresent()
          && PemStore.isUsablePair(Files.readString(files.chain()), Files.readString(files.key()));
    } catch (IOException e) {
      return false;
    }
  }

  /** A server that has just started may have only its self-signed certificate. */
  void forget() {
    renewal.forget();
  }

  /** Loads the files if they have changed. */
  Health refresh(Instance instance, Health health) {
    Health refreshed =
        renewal
            .refresh(instance)
            .map(reason -> health.withFact(FACT, "not loaded: " + reason))
            .map(refused -> LastGoodCertificate.advise(instance, refused))
            .orElse(health);
    return PeerVerification.addFacts(instance, refreshed, clock.instant());
  }

  private Optional<String> load(Instance instance, CertificateFiles files) {
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), TIMEOUT)) {
      Map<String, String> previous = session.row(CURRENT_FILES).orElseThrow();
      try {
        set(
            session,
            files.chain().toString(),
            files.key().toString(),
            files.authority().map(Path::toString).orElse(""));
        session.run("ALTER INSTANCE RELOAD TLS");
        return Optional.empty();
      } catch (SQLException e) {
        // Restore the variables, because Group Replication uses them and not the active context.
        set(
            session,
            previous.getOrDefault("chain_file", ""),
            previous.getOrDefault("key_file", ""),
            previous.getOrDefault("ca_file", ""));
        throw e;
      }
    } catch (SQLException e) {
      return Optional.of(MysqlFailure.describe(e));
    }
  }

  private static void set(MysqlSession session, String chain, String key, String ca)
      throws SQLException {
    set(session, "ssl_cert", chain);
    set(session, "ssl_key", key);
    set(session, "ssl_ca", ca);
  }

  private static void set(MysqlSession session, String name, String value) throws SQLException {
    if (value.isEmpty()) {
      session.run("SET GLOBAL " + name + " = DEFAULT");
    } else {
      session.run("SET GLOBAL " + name + " = ?", value);
    }
  }
}
