package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Does with a running server's schema what pg_upgrade will do: the new version dumps the roles and
 * each database, and restores them into an empty server.
 *
 * <p>The restore runs as the superuser in a Pod that has the set's Secrets. So without the user's
 * consent, a dump is restored only if it has no {@link EvaluatedDefinitions}. The check and the
 * dump share a snapshot. pg_dump reads names and some definitions without it, so a dump is also
 * discarded if one of those has changed meanwhile.
 */
record SchemaRehearsal(
    Instance instance,
    ProcessRunner processes,
    RunningServer source,
    PostgresClient client,
    ScratchServer target) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String TEMPLATE = "template1";

  /** Subscriptions are omitted, so that nothing can connect to their publishers. */
  private static final List<String> DATABASE_OPTIONS =
      List.of("--schema-only", "--format=custom", "--no-subscriptions");

  /** Changes with each update of those definitions, even if a second one has undone it. */
  private static final String DEFINITION_VERSIONS =
      """
      WITH lasting AS (SELECT oid FROM pg_namespace WHERE nspname !~ '^pg_(toast_)?temp_')
      SELECT md5(string_agg(oid || ':' || version, ',' ORDER BY oid, version)) FROM (
        SELECT oid, xmin::text FROM pg_namespace WHERE oid IN (TABLE lasting)
        UNION ALL SELECT oid, xmin::text FROM pg_proc WHERE pronamespace IN (TABLE lasting)
        UNION ALL SELECT oid, xmin::text FROM pg_type WHERE typnamespace IN (TABLE lasting)
        UNION ALL SELECT oid, xmin::text FROM pg_operator
        UNION ALL SELECT oid, xmin::text FROM pg_rewrite
        UNION ALL SELECT oid, xmin::text FROM pg_trigger) definitions(oid, version)
      WHERE oid >= 16384\
      """;

  /**
   * Changes nothing on the running server.
   *
   * @throws PluginException of kind USER if pg_upgrade would fail
   */
  void run() throws IOException, SQLException {
    Path file = target.file("dump");
    // pg_dumpall doesn't create the role that it runs as, which initdb has created.
    dump(
        "pg_dumpall",
        PostgresLogin.MAINTENANCE,
        file,
        List.of("--globals-only", "--no-role-passwords", "--role=" + source.superuser()));
    requireRestored("the roles", target.runScript(file));
    for (String database : UpgradeChecks.databases(source.login())) {
      dumpDatabase(database, file);
      restoreDatabase(database, file);
    }
  }

  private void dumpDatabase(String database, Path file) throws SQLException {
    if (source.preparation().containsKey(EvaluatedDefinitions.CONSENT)) {
      dump("pg_dump", database, file, DATABASE_OPTIONS);
      return;
    }
    try (PostgresSession session =
        PostgresSession.open(source.login().withDatabase(database), TIMEOUT)) {
      session.run("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
      EvaluatedDefinitions.requireNone(session, database);
      String checked = session.value(DEFINITION_VERSIONS);
      var options = new ArrayList<>(DATABASE_OPTIONS);
      options.add("--snapshot=" + session.value("SELECT pg_export_snapshot()"));
      dump("pg_dump", database, file, options);
      session.within(TIMEOUT);
      session.run("COMMIT");
      if (!checked.equals(session.value(DEFINITION_VERSIONS))) {
        throw PluginException.retryable(
            "The schema of database %s has changed during the check.".formatted(database), null);
      }
    }
  }

  private void dump(String program, String database, Path file, List<String> options) {
    var arguments = new ArrayList<>(options);
    arguments.addAll(List.of("--binary-upgrade", "--quote-all-identifiers", "--no-tablespaces"));
    arguments.addAll(List.of("--lock-wait-timeout=30000", "--no-password", "--no-sync"));
    arguments.addAll(List.of("--dbname=" + uri(database), "--file=" + file));
    ProcessRunner.Result result =
        processes.run(
            client.spec(program, PostgresLogin.MAINTENANCE, arguments), new byte[0], TIMEOUT);
    if (!result.succeeded()) {
      throw PluginException.retryable(
          "%s of version %s can't read the schema of database %s: %s"
              .formatted(
                  program,
                  instance.version(),
                  database,
                  PostgresPrograms.lastLines(result.output())),
          null);
    }
  }

  /** A URI is ASCII, and Java corrupts arguments that aren't in the agent's own character set. */
  private String uri(String database) {
    return "postgresql:///"
        + encode(database)
        + PeerVerification.caFile(instance)
            .map(file -> "?sslmode=verify-ca&sslrootcert=" + encode(file))
            .orElse("");
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private void restoreDatabase(String database, Path file) throws IOException {
    var arguments = new ArrayList<>(List.of("--create", "--exit-on-error", "--no-tablespaces"));
    arguments.add("--dbname=" + (database.equals(TEMPLATE) ? PostgresLogin.MAINTENANCE : TEMPLATE));
    boolean isBuiltIn = database.equals(TEMPLATE) || database.equals(PostgresLogin.MAINTENANCE);
    if (isBuiltIn) {
      arguments.add("--clean");
    }
    arguments.add(file.toString());
    requireRestored("database " + database, target.run("pg_restore", arguments));
    if (!isBuiltIn) {
      // This only limits the disk space, so it may fail, as it does for a template.
      target.runSql("DROP DATABASE " + Quoted.identifier(database));
    }
  }

  private void requireRestored(String what, ProcessRunner.Result result) {
    if (!result.succeeded()) {
      throw PluginException.user(
          ("pg_upgrade to %s would fail to recreate %s: %s. Choose the newest minor release of the"
                  + " target, or change or drop that object.")
              .formatted(instance.version(), what, PostgresPrograms.lastLines(result.output())));
    }
  }
}
