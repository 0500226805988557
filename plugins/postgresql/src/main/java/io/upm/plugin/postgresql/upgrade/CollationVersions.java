package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  /** Stands for a recent image whose libraries differ from those of any real one. */
  static final CollationVersions FUTURE = new CollationVersions("future", "future");

  /** A file in the data directory that names the unique indexes which could not be rebuilt. */
  static final String DUPLICATES_FILE = "upm_duplicate_keys";

  private static final Logger LOG = LoggerFactory.getLogger(CollationVersions.class);
  private static final Pattern ICU = Pattern.compile("libicuuc\\.so\\.(\\d+)");
  private static final Pattern GLIBC = Pattern.compile("glibc 2\\.(\\d{1,3}).*");

  /** Before glibc 2.35, each distribution had its own C.UTF-8. Debian's sorted emoji first. */
  private static final int FIRST_GLIBC_WITH_C_UTF8 = 35;

  /**
   * Selects the indexes that depend on one of the listed providers, except for libc's locales that
   * match a pattern. Expressions, jsonb and composite types compare text with the database's
   * collation (OID 100) without naming it.
   */
  private static final String INDEXES =
      """
      WITH changed AS (SELECT array_agg(c.oid) AS ids FROM pg_collation c, pg_database d,
        LATERAL (SELECT CASE c.oid WHEN 100 THEN datlocprovider ELSE collprovider END::text AS provider,
          CASE c.oid WHEN 100 THEN datcollate ELSE collcollate END AS locale) l
        WHERE datname = current_database() AND strpos('%s', provider) > 0
          AND NOT (provider = 'c' AND locale ~* '^(%s)$'))
      SELECT indexrelid::regclass AS name FROM pg_index JOIN pg_class r ON r.oid = indexrelid, changed
      WHERE relkind = 'i' AND relpersistence <> 't' AND indisvalid AND (indcollation::oid[] && ids
        OR EXISTS (SELECT FROM pg_depend WHERE classid = r.tableoid AND objid = r.oid
          AND refclassid = 'pg_collation'::regclass AND refobjid = ANY (ids))
        OR 100 = ANY (ids) AND (indexprs IS NOT NULL OR indpred IS NOT NULL
          OR EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
            WHERE attrelid = r.oid AND (typtype = 'c' OR typname = 'jsonb'))))\
      """;

  /** With exit_on_error, no error can be caught. It is on again when a handler runs. */
  private static final String IGNORE_DUPLICATE_KEYS =
      """
      DO $try$BEGIN SET LOCAL exit_on_error = off; %s;
      EXCEPTION WHEN unique_violation THEN NULL;
        WHEN OTHERS OR query_canceled OR assert_failure THEN RAISE USING MESSAGE = SQLERRM; END$try$\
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
        (libc.equals(other.libc) ? "" : "c") + (icu.equals(other.icu) ? "" : "i"),
        sortsCUtf8ByCodePoint() && other.sortsCUtf8ByCodePoint() ? "C|POSIX|C[.].*" : "C|POSIX");
  }

  /** Whether programs that are built for the other's glibc may not run with this C library. */
  boolean hasOlderLibcThan(CollationVersions other) {
    Matcher own = GLIBC.matcher(libc);
    Matcher needed = GLIBC.matcher(other.libc);
    return needed.matches()
        && (!own.matches() || Integer.parseInt(own.group(1)) < Integer.parseInt(needed.group(1)));
  }

  /** The only other C library in PostgreSQL's images is musl, which always sorts by code point. */
  private boolean sortsCUtf8ByCodePoint() {
    Matcher glibc = GLIBC.matcher(libc);
    return glibc.matches()
        ? Integer.parseInt(glibc.group(1)) >= FIRST_GLIBC_WITH_C_UTF8
        : !libc.equals(UNKNOWN.libc);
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
    var duplicates = new ArrayList<String>();
    for (byte[] database : databases(tools, server)) {
      duplicates.addAll(rebuildDatabase(previous, tools, server, database));
    }
    if (!duplicates.isEmpty()) {
      Directories.write(
          server.data().resolve(DUPLICATES_FILE), UpgradeChecks.abbreviate(duplicates));
    }
    writeTo(server.data());
  }

  /**
   * Returns the unique indexes that have duplicate keys. They were corrupt before, and don't
   * prevent the start, because the user needs a running server to remove the duplicates.
   */
  private List<String> rebuildDatabase(
      CollationVersions previous, ImageTools tools, ImageTools.Server server, byte[] database)
      throws IOException {
    String name = new String(database, StandardCharsets.UTF_8);
    List<Index> affected = affectedIndexes(previous, tools, server, database);
    var statements = new ArrayList<String>();
    for (Index index : affected) {
      LOG.warn(
          "rebuilding index {} of database {}: it was built with {}, but this image has {}",
          index.name(),
          name,
          previous,
          this);
      statements.add(IGNORE_DUPLICATE_KEYS.formatted(reindex(index.oid())));
    }
    statements.add(PostgresSession.executeEach(REFRESH));
    UNKNOWN.writeTo(server.data());
    tools.runSingleUser(server, database, statements);
    return affected.isEmpty()
        ? List.of()
        : affectedIndexes(previous, tools, server, database).stream()
            .filter(Set.copyOf(affected)::contains)
            .map(index -> index.name() + " in " + name)
            .toList();
  }

  /** An index gets another file node when it is rebuilt. */
  private record Index(long oid, long fileNode, String name) {}

  private List<Index> affectedIndexes(
      CollationVersions previous, ImageTools tools, ImageTools.Server server, byte[] database)
      throws IOException {
    String query =
        "SELECT textsend(concat_ws(' ', name::oid, pg_relation_filenode(name), name)) FROM (%s) i"
            .formatted(affectedIndexesQuery(previous));
    return tools.querySingleUser(server, database, query).stream()
        .map(row -> new String(row, StandardCharsets.UTF_8).split(" ", 3))
        .map(row -> new Index(Long.parseLong(row[0]), Long.parseLong(row[1]), row[2]))
        .toList();
  }

  /**
   * Returns a statement that rebuilds the index with an OID. Before PostgreSQL 17, its functions
   * use the session's search path. Only REINDEX, which runs them as the table's owner, may see
   * {@code public}.
   */
  static String reindex(long oid) {
    return "DO $$DECLARE one text := 'REINDEX INDEX ' || %d::regclass; BEGIN SET LOCAL search_path = pg_catalog, public; EXECUTE one; END$$"
        .formatted(oid);
  }

  @Override
  public String toString() {
    return libc + " and ICU " + icu;
  }
}
