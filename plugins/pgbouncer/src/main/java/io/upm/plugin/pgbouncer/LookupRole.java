package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.client.LoginSockets;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.client.VerifiedSockets;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.postgresql.Driver;
import org.postgresql.util.PasswordUtil;

/**
 * The PostgreSQL role that PgBouncer looks up SCRAM verifiers with. It may call one function and
 * nothing else, so no pooler holds a superuser's password.
 *
 * <p>Each PgbouncerSync has a role of its own. A standby can't create one, so each primary also
 * gets a role for the proxies of its standbys. A takeover doesn't change that one.
 *
 * @param name has only letters, digits and underscores, so it needs no escaping
 * @param saltSeed what the verifier's salt is derived from
 */
record LookupRole(String name, Password password, Password saltSeed) {
  static final String FOR_STANDBYS = "upm_standby_pooler";
  static final String PREFIX = "upm_pooler_";
  static final String NAME = PREFIX + "[a-z0-9_]{1,52}";

  /**
   * Values of the database's own users must not change what these sessions do, or get a verifier
   * logged.
   */
  private static final String OPTIONS =
      "-c search_path=pg_catalog -c default_transaction_read_only=off -c log_statement=none -c log_min_duration_statement=-1 -c pg_stat_statements.track_utility=off -c log_min_error_statement=panic -c statement_timeout=5000";

  /** Superusers other than the first get a suffix, so that two syncs don't compete for one role. */
  private static final String IDENTITY =
"""
SELECT system_identifier AS cluster, CASE WHEN oid = 10 THEN '' ELSE '_' || oid END AS suffix
FROM pg_control_system(), pg_roles WHERE rolname = session_user
""";

  private static final String IS_INSTALLED =
"""
SELECT 1 FROM pg_authid
WHERE rolname = ? AND rolpassword = ? AND rolcanlogin AND coalesce(rolvaliduntil > now(), true)
  AND has_database_privilege(oid, 'postgres', 'CONNECT')
  AND has_schema_privilege(oid, to_regnamespace('upm_pgbouncer'), 'USAGE')
  AND has_function_privilege(oid, to_regprocedure('upm_pgbouncer.lookup(text)'), 'EXECUTE')
""";

  private static final String INSTALL =
"""
BEGIN;
DO $$ BEGIN IF to_regrole('%1$s') IS NULL THEN CREATE ROLE %1$s; END IF; END $$;
ALTER ROLE %1$s LOGIN VALID UNTIL 'infinity' PASSWORD '%2$s';
CREATE SCHEMA IF NOT EXISTS upm_pgbouncer;
ALTER SCHEMA upm_pgbouncer OWNER TO CURRENT_USER;
CREATE OR REPLACE FUNCTION upm_pgbouncer.lookup(text) RETURNS TABLE (login name, verifier text)
  LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT rolname, rolpassword FROM pg_authid
    WHERE rolname = $1::name AND rolcanlogin AND coalesce(rolvaliduntil > now(), true) $$;
ALTER FUNCTION upm_pgbouncer.lookup(text) OWNER TO CURRENT_USER;
REVOKE ALL ON FUNCTION upm_pgbouncer.lookup(text) FROM PUBLIC;
GRANT CONNECT ON DATABASE postgres TO %1$s;
GRANT USAGE ON SCHEMA upm_pgbouncer TO %1$s;
GRANT EXECUTE ON FUNCTION upm_pgbouncer.lookup(text) TO %1$s;
COMMIT
""";

  /**
   * Derives the role's password, so that it needs no Secret and rotates with the administrator's.
   */
  static LookupRole of(String name, Password adminPassword) {
    Password password = derive(name, adminPassword);
    return new LookupRole(name, password, password);
  }

  /**
   * Derives the standbys' role from the superuser's password, which both clusters have. Guessing
   * that from the result takes as long as from its own verifier. The salt doesn't depend on it,
   * because the server sends the salt to any client.
   */
  static LookupRole forStandbys(SqlSession server, Password superuser) throws SQLException {
    Map<String, String> identity = server.row(IDENTITY).orElseThrow();
    String name = FOR_STANDBYS + identity.getOrDefault("suffix", "");
    Password cluster = Password.of(identity.getOrDefault("cluster", ""));
    return new LookupRole(name, derive(name, Password.of(scram(superuser, cluster))), cluster);
  }

  private static Password derive(String name, Password secret) {
    return Password.of(HexFormat.of().formatHex(hmac(name, secret)));
  }

  boolean isKnownTo(PoolerState pooler) {
    return pooler.authUser().equals(name) && pooler.authPassword().equals(password);
  }

  boolean isInstalled(SqlSession server) throws SQLException {
    return !server.rows(IS_INSTALLED, name, verifier()).isEmpty();
  }

  void install(SqlSession primary) throws SQLException {
    primary.run(INSTALL.formatted(name, verifier()));
  }

  /** The salt is derived too, so that verifiers can be compared. */
  private String verifier() {
    return scram(password, saltSeed);
  }

  private static String scram(Password password, Password saltSeed) {
    return PasswordUtil.encodeScramSha256(
        password.reveal().toCharArray(), 4096, Arrays.copyOf(hmac("salt", saltSeed), 16));
  }

  private static byte[] hmac(String key, Password value) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
      return mac.doFinal(value.utf8());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java has HmacSHA256.", e);
    }
  }

  /** Returns a superuser's session with a server, which is kept between reconciles. */
  static SqlSession connect(Nodes nodes, Endpoint primary, Duration timeout) throws SQLException {
    Credential superuser = nodes.credential(PgbouncerSyncSpec.DATABASE);
    var passwords = new FirstPassword<>(SQLException.class, e -> "28P01".equals(e.getSQLState()));
    return SqlSession.shared(
        nodes,
        new Node(primary, false, Optional.empty()),
        SqlSession.class,
        timeout,
        limit ->
            passwords.open(
                superuser,
                limit,
                (password, left) ->
                    login(nodes.followedNode(primary), superuser.user(), password, left)));
  }

  private static SqlSession login(Node node, String user, Password password, Duration timeout)
      throws SQLException {
    var properties = new Properties();
    properties.putAll(
        Map.of(
            "user",
            user,
            "password",
            password.reveal(),
            "ApplicationName",
            "upm",
            "options",
            OPTIONS,
            "gssEncMode",
            "disable",
            "logServerErrorDetail",
            "false",
            "socketFactory",
            LoginSockets.class.getName(),
            LoginSockets.DEADLINE,
            Long.toString(System.nanoTime() + timeout.toNanos())));
    VerifiedSockets.configure(properties, ReportedCas.of(node));
    Endpoint server = node.endpoint();
    String host = server.host().contains(":") ? "[" + server.host() + "]" : server.host();
    Connection connection =
        unregisteredDriver()
            .connect("jdbc:postgresql://%s:%s/postgres".formatted(host, server.port()), properties);
    return new SqlSession(Objects.requireNonNull(connection, "connection"), timeout);
  }

  /** DriverManager would keep the plugin's class loader for ever. */
  private static synchronized Driver unregisteredDriver() throws SQLException {
    if (Driver.isRegistered()) {
      Driver.deregister();
    }
    return new Driver();
  }
}
