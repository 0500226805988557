package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Finds any change of the source's schema and privileges since they were copied. The target keeps a
 * digest of each object in the first schema dump, for the comparison with a new dump.
 */
record SourceDefinitions(PostgresImportServers servers, ActionContext context, SqlSession source) {

  /** Dumps the schema in the custom format, and returns each object's digest. */
  DefinitionDigests dumpTo(Path dump) throws SQLException {
    Path passfile = context.instance().layout().run().resolve("import-pgpass");
    Path text = dump.resolveSibling("import-schema.sql");
    Map<String, String> privileges = readPrivileges();
    return FileWork.get(
        "the source's schema can't be saved",
        () -> {
          try {
            run(
                "pg_dump",
                "--dbname=" + servers.sourceConninfo(passfile),
                "--no-password",
                "--schema-only",
                "--format=custom",
                // A name may be a keyword in the target's version.
                "--quote-all-identifiers",
                "--no-publications",
                "--no-subscriptions",
                "--no-security-labels",
                "--exclude-schema=upm_import_*",
                "--lock-wait-timeout=60000",
                "--file=" + dump);
            run("pg_restore", "--no-tablespaces", "--file=" + text, dump.toString());
            return DefinitionDigests.of(text, privileges);
          } finally {
            Files.deleteIfExists(passfile);
            Files.deleteIfExists(text);
          }
        });
  }

  Path dumpFile() {
    return context.instance().layout().data().resolve("import-schema.dump");
  }

  void save(DefinitionDigests digests, SqlSession target) throws SQLException {
    digests.save(table(), target);
  }

  private String table() {
    return servers.name() + ".definitions";
  }

  /**
   * @throws PluginException of kind USER if an object has changed
   */
  void requireUnchanged(SqlSession target) throws SQLException {
    try (DefinitionDigests present = dumpTo(dumpFile())) {
      List<String> changed = present.findChanged(table(), target);
      if (!changed.isEmpty()) {
        throw PluginException.user(
            "The source's schema has changed since it was copied: %s. Logical replication doesn't carry that. Revert it, or abort the import and start it again."
                .formatted(ImportFindings.list(changed)));
      }
    } finally {
      FileWork.run("the import's files can't be deleted", () -> Files.deleteIfExists(dumpFile()));
    }
  }

  /**
   * These are not in a dump. The import's own user has objects on the source, and doesn't count.
   */
  private Map<String, String> readPrivileges() throws SQLException {
    var privileges = new HashMap<String, String>();
    privileges.put(
        "the database's privileges",
        source.value(
            "SELECT concat(datdba::regrole, ARRAY(SELECT unnest(coalesce(datacl, acldefault('d', datdba)))::text ORDER BY 1)) FROM pg_database WHERE datname = current_database()"));
    var roles = new HashSet<>(ImportedRoles.names(source));
    roles.remove(source.value("SELECT current_user"));
    ImportedRoles.memberships(source).stream()
        .filter(one -> roles.contains(one.member()))
        .forEach(one ->
            privileges.put(
                "the membership of " + one.description(),
                List.of(one.admin(), one.inherit(), one.set()).toString()));
    return privileges;
  }

  private void run(String program, String... arguments) {
    PostgresPrograms.of(context.instance())
        .run(context.processes(), program, List.of(arguments), "", PostgresImportServers.UNLIMITED);
  }
}
