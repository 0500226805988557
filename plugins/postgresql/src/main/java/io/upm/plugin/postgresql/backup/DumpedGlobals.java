package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.Feed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Stores and restores what pg_restore leaves out of a database: its settings, its own privileges,
 * and the roles.
 */
final class DumpedGlobals {
  static final String PROPERTIES = "database.sql";
  static final String ROLES = "roles.sql";

  /**
   * Prints a psql script for a database of any name. It skips missing roles. FROM CURRENT keeps the
   * quoting of lists.
   */
  private static final String PRINT_PROPERTIES =
      """
      \\encoding UTF8
      SELECT 'SET client_encoding = UTF8; REVOKE ALL ON DATABASE :"DBNAME" FROM PUBLIC;';
      SELECT format(E'SELECT %L || quote_ident(current_database()) || %L WHERE %L OR to_regrole(%L) IS NOT NULL \\\\gexec',
          'GRANT ' || privilege_type || ' ON DATABASE ', concat(' TO ', role, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END), grantee = 0, role)
        FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))), concat(CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END) role
        WHERE datname = current_database();
      SELECT format(E'SELECT %L OR to_regrole(%L) IS NOT NULL AS applies \\\\gset\\n\\\\if :applies\\n%s\\n\\\\endif', setrole = 0, setrole::regrole,
          CASE WHEN name ~ '^(search_path|temp_tablespaces|.*_libraries)$'
            THEN format('BEGIN; SELECT pg_catalog.set_config(%1$L, %2$L, true); ALTER %3$s SET %1$I FROM CURRENT; COMMIT;', name, value, subject)
            ELSE format('ALTER %s SET %I = %L;', subject, name, value) END)
        FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, pg_options_to_table(setconfig) o(name, value),
          concat('ROLE ' || nullif(setrole, 0)::regrole || ' IN ', 'DATABASE :"DBNAME"') subject
        WHERE datname = current_database();
      SELECT format('COMMENT ON DATABASE :"DBNAME" IS %L;', shobj_description(oid, 'pg_database')) FROM pg_database WHERE datname = current_database();
      """;

  private static final String NAME = "(?:\\w+|(?:\"[^\"]*\")+)";

  /**
   * Matches a statement of pg_dumpall, and captures the role that it defines or grants something
   * to.
   */
  private static final Pattern ROLE_STATEMENT =
      Pattern.compile(
          "(?m)^((?:(?:CREATE|ALTER) ROLE|GRANT (?:[A-Z, ]+ ON PARAMETER )?%1$s TO) (%1$s)(?:'[^']*'|[^';])*?)(?: GRANTED BY %1$s)?;$"
              .formatted(NAME));

  private DumpedGlobals() {}

  static void storeProperties(
      NewBackup backup, String prefix, String database, ActionContext context) {
    backup.put(
        prefix + PROPERTIES,
        new Feed(
            PostgresClient.superuser(context).psql(database),
            PRINT_PROPERTIES.getBytes(StandardCharsets.UTF_8),
            0),
        _ -> {});
  }

  static void storeRoles(NewBackup backup, ActionContext context) {
    backup.put(
        ROLES,
        Feed.of(
            PostgresClient.superuser(context)
                .spec(
                    "pg_dumpall",
                    PostgresLogin.MAINTENANCE,
                    List.of("--roles-only", "--no-comments", "--encoding=UTF8"))),
        _ -> {});
  }

  /**
   * Returns the checked script. A dump of 0.2.0 has none, so its database gets the default
   * privileges.
   */
  static String readProperties(FoundBackup dump, String prefix, ActionContext context) {
    if (!has(dump, prefix + PROPERTIES)) {
      return "GRANT CONNECT, TEMPORARY ON DATABASE :\"DBNAME\" TO PUBLIC;\n";
    }
    String script = read(dump, prefix + PROPERTIES, context);
    PropertiesScript.check(script);
    return script;
  }

  static void restoreProperties(String script, String database, ActionContext context) {
    // The script must not depend on the client_encoding that an earlier run has restored.
    byte[] input = ("\\encoding UTF8\n" + script).getBytes(StandardCharsets.UTF_8);
    ProcessRunner.Result result =
        context
            .processes()
            .run(
                PostgresClient.superuser(context).psql(database), input, PrivateRecovery.UNLIMITED);
    if (!result.succeeded()) {
      throw PluginException.retryable(
          "The database's settings can't be restored: "
              + PostgresPrograms.lastLines(result.output()),
          null);
    }
  }

  /** Existing roles, such as UPM's own, keep their passwords and privileges. */
  static void createMissingRoles(FoundBackup dump, PostgresSession session, ActionContext context)
      throws SQLException {
    if (!has(dump, ROLES)) {
      return;
    }
    Set<String> existing =
        session.rows("SELECT quote_ident(rolname) AS name FROM pg_roles").stream()
            .map(row -> row.getOrDefault("name", ""))
            .collect(Collectors.toSet());
    String script = read(dump, ROLES, context);
    // The statements have password hashes.
    session.run(Unlogged.NO_SAMPLING);
    session.run(
        Unlogged.statements(
            roleStatements(script).stream()
                .filter(match -> !existing.contains(match.group(2)))
                .map(match -> match.group(1))
                .collect(Collectors.joining("; "))));
  }

  /**
   * Before the minor releases of August 2025, pg_dumpall put a role's name into a comment with its
   * line breaks. Java also takes other characters for line breaks, which it still keeps.
   */
  static List<MatchResult> roleStatements(String script) {
    String cleaned = script;
    List<String> names =
        ROLE_STATEMENT
            .matcher(script)
            .results()
            .map(match -> match.group(2))
            .filter(name -> name.matches("(?s)\".*\\R.*"))
            .sorted(Comparator.comparing(String::length).reversed())
            .toList();
    for (String name : names) {
      String raw = name.substring(1, name.length() - 1).replace("\"\"", "\"");
      cleaned = cleaned.replace("\n--\n-- User Config \"" + raw + "\"\n--\n", "\n");
    }
    return ROLE_STATEMENT.matcher(cleaned).results().toList();
  }

  private static String read(FoundBackup dump, String object, ActionContext context) {
    return FileWork.get(
        "the dump's %s can't be read".formatted(object),
        () -> {
          try (StagingFolder folder =
              StagingFolder.make(context.instance().layout().run(), "roles-")) {
            Path file = folder.path().resolve("script.sql");
            dump.getFile(object, file, _ -> {});
            return Files.readString(file);
          }
        });
  }

  private static boolean has(FoundBackup dump, String object) {
    return dump.manifest().objects().stream().anyMatch(one -> one.key().equals(object));
  }
}
