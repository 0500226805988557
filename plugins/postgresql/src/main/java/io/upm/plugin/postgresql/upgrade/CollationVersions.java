package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions of the libraries that sort text: the C library and ICU. An index that was built with
 * other versions silently misses rows. The server's own collation versions are not enough, because
 * it only warns, and pg_upgrade forgets most of them. So the versions are recorded in a file in the
 * data directory, which clones inherit.
 *
 * @param libc as {@code getconf} prints it; {@link #UNKNOWN} while indexes are being rebuilt
 * @param icu ICU's major version
 */
record CollationVersions(String libc, String icu) {
  static final String FILE = "upm_sort_rules";
  static final CollationVersions UNKNOWN = new CollationVersions("unknown", "unknown");

  private static final Logger LOG = LoggerFactory.getLogger(CollationVersions.class);
  private static final Pattern ICU = Pattern.compile("libicuuc\\.so\\.(\\d+)");

  /**
   * Selects the indexes that depend on one of the listed providers. Expressions, jsonb and
   * composite types compare text with the database's collation (OID 100) without naming it.
   */
  private static final String INDEXES =
      """
      WITH changed AS (SELECT array_agg(c.oid) AS ids FROM pg_collation c, pg_database d,
        LATERAL (SELECT CASE c.oid WHEN 100 THEN datlocprovider ELSE collprovider END::text AS provider,
          CASE c.oid WHEN 100 THEN datcollate ELSE collcollate END AS locale) l
        WHERE datname = current_database() AND strpos('%s', provider) > 0
          AND NOT (provider = 'c' AND locale ~* '^(C|POSIX|C[.].*)$'))
      SELECT indexrelid::regclass AS name FROM pg_index JOIN pg_class r ON r.oid = indexrelid, changed
      WHERE relkind = 'i' AND relpersistence <> 't' AND indisvalid AND (indcollation::oid[] && ids
        OR EXISTS (SELECT FROM pg_depend WHERE classid = r.tableoid AND objid = r.oid
          AND refclassid = 'pg_collation'::regclass AND refobjid = ANY (ids))
        OR 100 = ANY (ids) AND (indexprs IS NOT NULL OR indpred IS NOT NULL
          OR EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
            WHERE attrelid = r.oid AND (typtype = 'c' OR typname = 'jsonb'))))\
      """;

  static final String REFRESH =
      """
      SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', datname) FROM pg_database
      WHERE datname = current_database() AND datcollversion <> pg_database_collation_actual_version(oid)
      UNION ALL SELECT format('ALTER COLLATION %s REFRESH VERSION', oid::regcollation) FROM pg_collation
      WHERE oid <> 100 AND (pg_collation_is_visible(oid) OR collnamespace <> 11)
        AND collversion <> pg_collation_actual_version(oid)\
      """;

  /** Returns the image's versions. They are determined once per container. */
  static CollationVersions ofImage(ImageTools tools) throws IOException {
    Instance instance = tools.instance();
    Path cache = instance.layout().run().resolve(FILE + PostgresEngine.majorVersion(instance));
    if (!Files.exists(cache)) {
      String server = PostgresPrograms.of(instance).folder().resolve("postgres").toString();
      Matcher icu = ICU.matcher(tools.run(List.of("ldd", server)));
      ProcessRunner.Result libc = tools.attempt(List.of("getconf", "GNU_LIBC_VERSION"));
      var found =
          new CollationVersions(
              libc.succeeded() ? libc.output().strip() : "other",
              icu.find() ? icu.group(1) : "none");
      Directories.write(cache, found.text());
    }
    return parse(Files.readString(cache));
  }

  /**
   * Returns the versions that the data's indexes were built with, or empty for data from a server
   * outside of UPM.
   */
  static Optional<CollationVersions> of(Path data) throws IOException {
    Path file = data.resolve(FILE);
    return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
  }

  static CollationVersions parse(String text) {
    List<String> lines = text.lines().toList();
    return lines.size() < 2 ? UNKNOWN : new CollationVersions(lines.get(0), lines.get(1));
  }

  void writeTo(Path data) throws IOException {
    Directories.write(data.resolve(FILE), text());
  }

  private String text() {
    return libc + "\n" + icu + "\n";
  }

  /**
   * Returns a query for the indexes of one database that are invalid under the other versions, in
   * the column {@code name}.
   */
  String affectedIndexesQuery(CollationVersions other) {
    return INDEXES.formatted(
        (libc.equals(other.libc) ? "" : "c") + (icu.equals(other.icu) ? "" : "i"));
  }

  static List<byte[]> databases(ImageTools tools, ImageTools.Server server) throws IOException {
    String query =
        "SELECT namesend(datname) FROM pg_database WHERE datname <> 'template0' AND datconnlimit <> -2";
    return tools.querySingleUser(
        server, PostgresLogin.MAINTENANCE.getBytes(StandardCharsets.UTF_8), query);
  }

  /**
   * Logs and rebuilds the indexes that were built with the previous versions. After an interruption
   * the indexes have mixed sort orders, so the next image rebuilds all of them, whichever it is.
   */
  void rebuild(CollationVersions previous, ImageTools tools, ImageTools.Server server)
      throws IOException {
    for (byte[] database : databases(tools, server)) {
      String query =
          "SELECT textsend(name::oid || ' ' || name) FROM (%s) i"
              .formatted(affectedIndexesQuery(previous));
      var statements = new ArrayList<>(List.of("SET search_path = pg_catalog, public"));
      for (byte[] row : tools.querySingleUser(server, database, query)) {
        String[] index = new String(row, StandardCharsets.UTF_8).split(" ", 2);
        LOG.warn(
            "rebuilding index {} of database {}: it was built with {}, but this image has {}",
            index[1],
            new String(database, StandardCharsets.UTF_8),
            previous,
            this);
        statements.add(reindex(Long.parseLong(index[0])));
      }
      statements.addAll(List.of("SET search_path = pg_catalog", executeEach(REFRESH)));
      UNKNOWN.writeTo(server.data());
      tools.runSingleUser(server, database, statements);
    }
    writeTo(server.data());
  }

  /** Returns a statement that rebuilds the index with an OID. */
  static String reindex(long oid) {
    return executeEach("SELECT 'REINDEX INDEX ' || " + oid + "::regclass");
  }

  /** Returns a statement that executes each statement that a query returns. */
  static String executeEach(String query) {
    return "DO $$DECLARE one text; BEGIN FOR one IN %s LOOP EXECUTE one; END LOOP; END$$"
        .formatted(query);
  }

  @Override
  public String toString() {
    return libc + " and ICU " + icu;
  }
}
