package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds any change of the source's schema and privileges since they were copied. The target keeps a
 * digest of each object in the first schema dump, for the comparison with a new dump.
 */
record SourceDefinitions(PostgresImportServers servers, ActionContext context, SqlSession source) {
  private static final Pattern HEADING =
      Pattern.compile("-- Name: (.*); Type: (.*); Schema: (.*); Owner: .*");

  /** Matches what may differ between two dumps of the same schema. */
  private static final Pattern NOISE =
      Pattern.compile("|--|-- PostgreSQL database dump.*|\\\\(un)?restrict .*");

  /** Dumps the schema in the custom format, and returns each object's digest. */
  Map<String, String> dumpTo(Path dump) throws SQLException {
    Path passfile = context.instance().layout().run().resolve("import-pgpass");
    Path text = dump.resolveSibling("import-schema.sql");
    Map<String, String> digests = readPrivileges();
    FileWork.run(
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
            addDigests(text, digests);
          } finally {
            Files.deleteIfExists(passfile);
            Files.deleteIfExists(text);
          }
        });
    return digests;
  }

  Path dumpFile() {
    return context.instance().layout().data().resolve("import-schema.dump");
  }

  void save(Map<String, String> digests, SqlSession target) throws SQLException {
    target.run(
        "BEGIN; CREATE TABLE %s.definitions (object bytea, digest text)".formatted(servers.name()));
    for (Map.Entry<String, String> each : digests.entrySet()) {
      target.run(
          "INSERT INTO %s.definitions VALUES (?, ?)".formatted(servers.name()),
          each.getKey().getBytes(StandardCharsets.UTF_8),
          each.getValue());
    }
    target.run("COMMIT");
  }

  /**
   * @throws PluginException of kind USER if an object has changed
   */
  void requireUnchanged(SqlSession target) throws SQLException {
    // An import that 0.2.0 has started has only its fingerprint.
    if (ImportCatalog.isTrue(
        target, "to_regclass('%s.definitions') IS NULL".formatted(servers.name()))) {
      return;
    }
    var copied = new HashMap<String, String>();
    target
        .pairs("SELECT encode(object, 'hex'), digest FROM %s.definitions".formatted(servers.name()))
        .forEach((object, digest) ->
            copied.put(
                new String(HexFormat.of().parseHex(object), StandardCharsets.UTF_8), digest));
    try {
      List<String> changed = ImportFindings.differingKeys(copied, dumpTo(dumpFile()));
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

  private static void addDigests(Path text, Map<String, String> digests) throws IOException {
    // The dump has the database's encoding, which may not be UTF-8.
    try (BufferedReader lines = Files.newBufferedReader(text, StandardCharsets.ISO_8859_1)) {
      String object = "";
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher heading =
            HEADING.matcher(
                new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
        if (heading.matches()) {
          object =
              heading.group(2)
                  + " "
                  + heading.group(1).replace("\"", "")
                  + (heading.group(3).equals("-") ? "" : " in " + heading.group(3));
        }
        if (!object.isEmpty()
            && !object.contains(" upm_import_")
            && !NOISE.matcher(line).matches()) {
          digests.put(
              object,
              UUID.nameUUIDFromBytes(
                      (digests.get(object) + line).getBytes(StandardCharsets.ISO_8859_1))
                  .toString());
        }
      }
    }
  }

  private void run(String program, String... arguments) {
    PostgresPrograms.of(context.instance())
        .run(context.processes(), program, List.of(arguments), "", PostgresImportServers.UNLIMITED);
  }
}
