package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The certificate that a UnitSet gives its servers, in place of the one that MySQL makes for
 * itself. A running server is given it, so one that can't be used keeps none from starting: it goes
 * on with the former one (MySQL 8.0 reference manual, 15.1.5, "RELOAD TLS").
 */
final class ServerCertificate {
  /** Part of what a server says of itself. */
  static final String FACT = "certificate";

  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** A server that refuses one says so in its log each time. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private static final String FORMER =
      "SELECT @@GLOBAL.ssl_cert AS chain_file, @@GLOBAL.ssl_key AS key_file, @@GLOBAL.ssl_ca AS ca_file";

  private final Accounts accounts;
  private final CertificateRenewal renewal;

  ServerCertificate(AgentContext context) {
    this.accounts = context.accounts();
    this.renewal = new CertificateRenewal(context.clock(), PAUSE, this::load);
  }

  /** A server that starts knows only its own. */
  void forget() {
    renewal.forget();
  }

  /** Has the server use the files if they are others than the last time. */
  Health refresh(Instance instance, Health health) {
    return renewal
        .refresh(instance)
        .map(why -> health.withFact(FACT, "not loaded: " + why))
        .map(refused -> LastGoodCertificate.advise(instance, refused))
        .orElse(health);
  }

  private Optional<String> load(Instance instance, CertificateFiles files) {
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), LIMIT)) {
      Map<String, String> former = session.row(FORMER).orElseThrow();
      try {
        set(
            session,
            files.chain().toString(),
            files.key().toString(),
            files.authority().map(Path::toString).orElse(""));
        session.run("ALTER INSTANCE RELOAD TLS");
        return Optional.empty();
      } catch (SQLException e) {
        // Group replication goes by the variables, and not by what is in force.
        set(
            session,
            former.getOrDefault("chain_file", ""),
            former.getOrDefault("key_file", ""),
            former.getOrDefault("ca_file", ""));
        throw e;
      }
    } catch (SQLException e) {
      return Optional.of(MysqlFailure.sentence(e));
    }
  }

  private static void set(MysqlSession session, String chain, String key, String authority)
      throws SQLException {
    set(session, "ssl_cert", chain);
    set(session, "ssl_key", key);
    set(session, "ssl_ca", authority);
  }

  private static void set(MysqlSession session, String name, String value) throws SQLException {
    if (value.isEmpty()) {
      session.run("SET GLOBAL " + name + " = DEFAULT");
    } else {
      session.run("SET GLOBAL " + name + " = ?", value);
    }
  }
}
