package io.upm.plugin.postgresql.load;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What an online upgrade keeps in a server, and the statements that remove it. A restore runs them
 * too, because a backup may have been taken of a fenced server.
 *
 * <p>The state consists of settings of the databases. They are in a shared catalog, so one
 * transaction changes all databases, and they survive a failover and pg_upgrade.
 */
public final class UpgradeTraces {
  /** Begins the name of each schema, publication, slot, subscription and trigger. */
  public static final String PREFIX = "upm_upgrade_";

  /** The highest epoch that has changed the server's role. The maintenance database has it. */
  public static final String EPOCH = "upm_upgrade.epoch";

  /** When the database was fenced, in seconds since 1970. */
  public static final String FENCED = "upm_upgrade.fenced";

  /**
   * The unit that takes the writes while this server is fenced. The maintenance database has it.
   */
  public static final String WRITER = "upm_upgrade.writer";

  /** The connection limit and the read-only default that the fence has replaced. */
  public static final String SAVED = "upm_upgrade.saved";

  /** What the database's subscription continues. */
  public static final String LINK = "upm_upgrade.link";

  /** Selects a row if the server takes part in an upgrade. */
  public static final String FIND =
      "SELECT 1 FROM pg_catalog.pg_database d WHERE %s IS NOT NULL".formatted(setting(EPOCH));

  /**
   * Selects since when the server is fenced and the unit that takes the writes, if it is fenced.
   */
  public static final String FIND_FENCE =
      ("SELECT to_char(to_timestamp(%1$s::bigint) AT TIME ZONE 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"'), %2$s"
              + " FROM pg_catalog.pg_database d WHERE datname = current_database() AND %1$s IS NOT NULL")
          .formatted(setting(FENCED), setting(WRITER));

  /** Returns each fenced database to its own read-only default. */
  public static final String RESTORE_READ_ONLY_DEFAULT =
      PostgresSession.executeEach(
          ("SELECT format('ALTER DATABASE %%I SET default_transaction_read_only = %%s', datname, split_part(%1$s, ' ', 2))"
                  + " FROM pg_database d WHERE %1$s IS NOT NULL")
              .formatted(setting(SAVED)));

  /** Removes the fence from all databases. */
  public static final List<String> UNFENCE =
      List.of(
          RESTORE_READ_ONLY_DEFAULT,
          PostgresSession.executeEach(
              ("SELECT format('ALTER DATABASE %%1$I CONNECTION LIMIT %%2$s; ALTER DATABASE %%1$I RESET %2$s; ALTER DATABASE %%1$I RESET %3$s',"
                      + " datname, split_part(%1$s, ' ', 1)::int) FROM pg_database d WHERE %1$s IS NOT NULL")
                  .formatted(setting(SAVED), SAVED, FENCED)));

  /** Drops the current database's subscription and its role. The publisher keeps its slot. */
  public static final List<String> UNSUBSCRIBE =
      List.of(
          PostgresSession.executeEach(
              ("SELECT format('ALTER SUBSCRIPTION %%1$I DISABLE; ALTER SUBSCRIPTION %%1$I SET (slot_name = NONE); DROP SUBSCRIPTION %%1$I', subname)"
                      + " FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database() AND subname ~ '^%s'")
                  .formatted(PREFIX)),
          PostgresSession.executeEach(
              "SELECT format('DROP FUNCTION %%s CASCADE', oid::regprocedure) FROM pg_proc WHERE proname = 'guard' AND pronamespace::regnamespace::text ~ '^%s'"
                  .formatted(PREFIX)));

  /** Drops the current database's publication and schema, and with that all triggers. */
  public static final String DROP_OBJECTS =
      PostgresSession.executeEach(
          ("SELECT format('DROP PUBLICATION %%I', pubname) FROM pg_publication WHERE pubname ~ '^%1$s'"
                  + " UNION ALL SELECT format('DROP SCHEMA %%I CASCADE', nspname) FROM pg_namespace WHERE nspname ~ '^%1$s'")
              .formatted(PREFIX));

  /** Run it last, because the epoch shows that something may be left. */
  public static final String FORGET =
      PostgresSession.executeEach(
          "SELECT format('ALTER DATABASE %%1$I RESET %s; ALTER DATABASE %%1$I RESET %s; ALTER DATABASE %%1$I RESET %s', datname) FROM pg_database WHERE datallowconn AND datconnlimit <> -2"
              .formatted(LINK, WRITER, EPOCH));

  /**
   * A fenced database gets its sequences' values only every few seconds, so its rows may have later
   * ones. This skips a million values, or half of those that are left.
   */
  public static final String SKIP_SEQUENCE_VALUES =
      ("SELECT count(setval(seqrelid, (now + seqincrement * least(1000000, floor((CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END - now) / seqincrement / 2)))::bigint))"
              + " FROM pg_sequence, LATERAL (SELECT coalesce(pg_sequence_last_value(seqrelid), seqstart)::numeric) v(now), pg_database d"
              + " WHERE NOT seqcycle AND datname = current_database() AND %s IS NOT NULL"
              + " AND seqrelid IN (SELECT oid FROM pg_class WHERE relpersistence = 'p')")
          .formatted(setting(FENCED));

  private UpgradeTraces() {}

  /**
   * Selects a row while a database's rows are copied again. Its constraints are saved that long.
   */
  public static String findUnfinishedCopy(String database) {
    return "SELECT 1 WHERE to_regclass('%s.constraints') IS NOT NULL"
        .formatted(objectName(database));
  }

  /** Returns an expression for a setting of the database {@code d}, which is null without it. */
  public static String setting(String name) {
    return ("(SELECT substr(s, strpos(s, '=') + 1) FROM pg_catalog.pg_db_role_setting, unnest(setconfig) s"
            + " WHERE setrole = 0 AND setdatabase = d.oid AND starts_with(s, '%s='))")
        .formatted(name);
  }

  /** Returns the name of a database's schema, publication, slot and subscription. */
  public static String objectName(String database) {
    return PREFIX
        + UUID.nameUUIDFromBytes(database.getBytes(StandardCharsets.UTF_8))
            .toString()
            .replace("-", "")
            .substring(0, 12);
  }

  /** Returns all statements for one database of a restored server, each on one line. */
  public static List<String> removalFromRestoredDatabase(String database) {
    return Stream.of(
            List.of("SET role = none", "SET default_transaction_read_only = off"),
            UNFENCE,
            UNSUBSCRIBE,
            List.of(RestrictedRole.dropAllStatement(objectName(database)), DROP_OBJECTS, FORGET))
        .flatMap(List::stream)
        .map(statement -> statement.replace('\n', ' '))
        .toList();
  }
}
