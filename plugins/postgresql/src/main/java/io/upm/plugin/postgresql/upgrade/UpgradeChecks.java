package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds what would make pg_upgrade fail, or be lost by it, while the old server is still running.
 * pg_upgrade's own checks need the new version's programs, and run only after the stop.
 */
final class UpgradeChecks {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_LISTED_NAMES = 8;

  /** The extensions that the official image has in all major versions. */
  private static final String CONTRIB =
      """
      amcheck autoinc bloom btree_gin btree_gist citext cube dblink dict_int dict_xsyn earthdistance \
      file_fdw fuzzystrmatch hstore insert_username intagg intarray isn lo ltree moddatetime pageinspect \
      pg_buffercache pg_freespacemap pg_prewarm pg_stat_statements pg_surgery pg_trgm pg_visibility \
      pg_walinspect pgcrypto pgrowlocks pgstattuple plpgsql postgres_fdw refint seg sslinfo tablefunc \
      tcn tsm_system_rows tsm_system_time unaccent uuid-ossp xml2\
      """;

  /** Selects each type with the types that its values directly contain. */
  static final String CONTAINED_TYPES =
      """
      SELECT oid, unnest(ARRAY[typbasetype, typelem]) FROM pg_type
      UNION ALL SELECT reltype, atttypid FROM pg_class JOIN pg_attribute ON attrelid = oid WHERE reltype <> 0
      UNION ALL SELECT unnest(ARRAY[rngtypid, rngmultitypid]), rngsubtype FROM pg_range
      """;

  /**
   * Selects columns of types whose stored values change their meaning in an upgrade, and of all
   * types that contain one at any depth. The row types of the system catalogs differ in each major
   * version, and aclitem has a new format from 16.
   */
  private static final String INCOMPATIBLE_COLUMNS =
      """
      WITH RECURSIVE holds(whole, part) AS (%s),
      unfit(id) AS (
        SELECT oid FROM pg_type WHERE oid < 16384 AND (typtype = 'c'
          OR typname ~ '^reg(collation|config|dictionary|namespace|oper|operator|proc|procedure)$'
          OR typname = 'aclitem' AND current_setting('server_version_num')::int < 160000)
        UNION SELECT whole FROM holds JOIN unfit ON part = id)
      SELECT attrelid::regclass || '.' || quote_ident(attname) AS name FROM pg_attribute
      JOIN pg_class r ON r.oid = attrelid JOIN unfit ON id = atttypid
      WHERE r.oid >= 16384 AND relkind IN ('r', 'm', 'i') AND relpersistence <> 't'\
      """
          .formatted(CONTAINED_TYPES);

  /**
   * A server that shuts down sends all changes to connected consumers. Changes that remain in a
   * slot make pg_upgrade fail.
   */
  private static final String INACTIVE_LOGICAL_SLOTS =
      """
      SELECT slot_name AS name FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT active
        AND current_setting('server_version_num')::int >= 170000\
      """;

  /**
   * Consumers of these slots receive nothing that the standbys lack, and the standbys stop first.
   */
  private static final String BLOCKED_FAILOVER_SLOTS =
      """
      SELECT slot_name AS name FROM pg_replication_slots s WHERE to_jsonb(s) ->> 'failover' = 'true'
        AND current_setting('synchronized_standby_slots', true) <> ''
        AND current_setting('synchronous_standby_names') <> ''\
      """;

  private static final String SUBSCRIPTIONS =
      """
      SELECT subname AS name FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
      WHERE datname = current_database() AND current_setting('server_version_num')::int < 170000\
      """;

  private UpgradeChecks() {}

  /**
   * Returns one message for each obstacle.
   *
   * @param extraExtensions comma-separated extensions that the new image has, according to the user
   */
  static List<String> obstacles(PostgresLogin login, int major, String extraExtensions)
      throws SQLException {
    String known =
        CONTRIB
            + (major < 17 ? " adminpack old_snapshot " : " ")
            + extraExtensions.replace(',', ' ');
    String extensions =
        "SELECT extname AS name FROM pg_extension WHERE extname <> ALL (regexp_split_to_array(%s, '\\s+'))";
    var found = new ArrayList<String>();
    addIfAny(
        found,
        ("the official image of %d lacks the extensions %%s. Drop them, or list them"
                + " in prepare-upgrade's parameter extensions if your image has them")
            .formatted(major),
        queryAllDatabases(login, extensions.formatted(Quoted.literal(known))));
    addIfAny(
        found,
        "pg_upgrade can't upgrade the columns %s. Change their type to text",
        queryAllDatabases(login, INCOMPATIBLE_COLUMNS));
    addIfAny(
        found,
        "the subscriptions %s would lose their state, because pg_upgrade keeps it"
            + " only from 17 on. Drop them, and recreate them afterwards",
        queryAllDatabases(login, SUBSCRIPTIONS));
    found.addAll(serverObstacles(login));
    return found;
  }

  private static List<String> serverObstacles(PostgresLogin login) throws SQLException {
    var found = new ArrayList<String>();
    try (PostgresSession session = PostgresSession.open(login, TIMEOUT)) {
      addIfAny(
          found,
          "the transactions %s are prepared. Commit them, or roll them back",
          names(session, "SELECT gid AS name FROM pg_prepared_xacts"));
      addIfAny(
          found,
          "the databases %s don't allow connections. Allow connections, or drop them",
          names(
              session,
              "SELECT datname AS name FROM pg_database WHERE datname <> 'template0' AND (NOT datallowconn OR datconnlimit = -2)"));
      addIfAny(
          found,
          "the tablespaces %s are outside of the data directory. Move their tables,"
              + " and drop them",
          names(session, "SELECT spcname AS name FROM pg_tablespace WHERE oid >= 16384"));
      addIfAny(
          found,
          "the logical slots %s would be lost, because pg_upgrade keeps them only"
              + " from 17 on. Drop them once they are fully consumed",
          names(
              session,
              "SELECT slot_name AS name FROM pg_replication_slots WHERE slot_type = 'logical' AND current_setting('server_version_num')::int < 170000"));
      addIfAny(
          found,
          "the logical slots %s have no consumer, and pg_upgrade accepts only fully"
              + " consumed slots. Connect their consumers, or drop them",
          names(session, INACTIVE_LOGICAL_SLOTS));
      addIfAny(
          found,
          "the failover slots %s can't be fully consumed once the standbys have"
              + " stopped. Set sync_replication_slots to off for the upgrade",
          names(session, BLOCKED_FAILOVER_SLOTS));
    }
    return found;
  }

  /**
   * Finds units that aren't known to be standbys. One of them may be an old primary that was
   * prepared too. It would upgrade its stale data if it came back while the new primary can't be
   * queried.
   */
  static List<String> unreachableStandbys(Instance instance, PostgresLogin own) {
    var found = new ArrayList<String>();
    addIfAny(
        found,
        "the units %s don't respond as standbys. Bring them back first",
        instance.peers().stream()
            .filter(peer -> PostgresEngine.isReplicated(instance.mode()))
            .filter(peer -> peer.ordinal() != instance.identity().ordinal())
            .filter(peer -> !isStandby(own.atPeer(peer, instance)))
            .map(Peer::unit)
            .toList());
    return found;
  }

  private static boolean isStandby(PostgresLogin login) {
    try (PostgresSession session = PostgresSession.open(login, DataCompatibility.PEER_TIMEOUT)) {
      return session.inRecovery();
    } catch (SQLException e) {
      return false;
    }
  }

  static void addIfAny(List<String> found, String template, List<String> names) {
    if (!names.isEmpty()) {
      found.add(template.formatted(abbreviate(names)));
    }
  }

  /**
   * Runs a query in all databases, and returns its column {@code name}, each value with its
   * database.
   */
  static List<String> queryAllDatabases(PostgresLogin login, String query) throws SQLException {
    return queryAllDatabases(login, query, _ -> true);
  }

  /** Like {@link #queryAllDatabases(PostgresLogin, String)}, but returns only some values. */
  static List<String> queryAllDatabases(PostgresLogin login, String query, Predicate<String> filter)
      throws SQLException {
    var all = new ArrayList<String>();
    for (String database : databases(login)) {
      try (PostgresSession session = PostgresSession.open(login.withDatabase(database), TIMEOUT)) {
        names(session, query).stream()
            .filter(filter)
            .forEach(name -> all.add(name + " in " + database));
      }
    }
    return all;
  }

  /** Returns the databases that allow connections. */
  static List<String> databases(PostgresLogin login) throws SQLException {
    try (PostgresSession session = PostgresSession.open(login, TIMEOUT)) {
      return names(
          session,
          "SELECT datname AS name FROM pg_database WHERE datallowconn AND datconnlimit <> -2");
    }
  }

  static List<String> names(PostgresSession session, String query) throws SQLException {
    return session.rows(query).stream().map(row -> row.getOrDefault("name", "")).sorted().toList();
  }

  /** Lists as many names as fit into a message. */
  static String abbreviate(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(MAX_LISTED_NAMES, names.size())))
        + (names.size() > MAX_LISTED_NAMES
            ? " and %d more".formatted(names.size() - MAX_LISTED_NAMES)
            : "");
  }
}
