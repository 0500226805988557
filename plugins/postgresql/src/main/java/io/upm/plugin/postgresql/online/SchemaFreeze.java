package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.plugin.postgresql.importing.TableLocks;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import java.sql.SQLException;
import java.util.HashSet;

/**
 * Refuses the DDL of one database, because logical replication doesn't carry it. Temporary objects,
 * refreshes and reindexing stay possible. It also adds the {@link WriteFence}'s triggers, which do
 * nothing until that closes, and the publication.
 */
record SchemaFreeze(SqlSession session, String name) {
  private static final String TRIGGER = UpgradeTraces.PREFIX + "fence";

  /**
   * A proxy installs its own objects on each primary. An index that is built concurrently would
   * stay behind if it were refused at its end.
   */
  private static final String FUNCTIONS =
      """
      CREATE SCHEMA %1$s;
      CREATE SEQUENCE %1$s.flush;
      CREATE FUNCTION %1$s.fence() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
        RAISE read_only_sql_transaction USING MESSAGE = 'This server is fenced, because an online upgrade has moved the writes to another one. Connect again through the Service.';
      END$$;
      CREATE FUNCTION %1$s.freeze() RETURNS event_trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
      DECLARE is_refused boolean;
      BEGIN
        IF current_setting('%2$s', true) = 'on' OR tg_tag IN ('REFRESH MATERIALIZED VIEW', 'REINDEX') THEN RETURN; END IF;
        IF current_setting('is_superuser')::bool AND current_query() ~ '\\mupm_(pgbouncer|pooler_|standby_pooler)' THEN RETURN; END IF;
        IF tg_event = 'ddl_command_start' THEN
          is_refused := current_query() ~* '(create|drop)\\s+(unique\\s+)?index\\s+concurrently';
        ELSIF tg_event = 'sql_drop' THEN
          is_refused := EXISTS (SELECT FROM pg_event_trigger_dropped_objects() WHERE original AND NOT is_temporary);
        ELSE
          is_refused := EXISTS (SELECT FROM pg_event_trigger_ddl_commands() WHERE schema_name IS DISTINCT FROM 'pg_temp');
        END IF;
        IF is_refused THEN
          RAISE object_not_in_prerequisite_state USING MESSAGE = tg_tag || ' is refused, because an online upgrade is running and would not replicate it.',
            HINT = 'Finish or cancel the upgrade first.';
        END IF;
      END$$;
      CREATE EVENT TRIGGER %1$s_start ON ddl_command_start WHEN TAG IN ('CREATE INDEX', 'DROP INDEX') EXECUTE FUNCTION %1$s.freeze();
      CREATE EVENT TRIGGER %1$s_end ON ddl_command_end EXECUTE FUNCTION %1$s.freeze();
      CREATE EVENT TRIGGER %1$s_drop ON sql_drop EXECUTE FUNCTION %1$s.freeze();
      ALTER EVENT TRIGGER %1$s_end ENABLE ALWAYS;
      ALTER EVENT TRIGGER %1$s_drop ENABLE ALWAYS
      """;

  static SchemaFreeze of(UpgradeServer server, String database) throws SQLException {
    return new SchemaFreeze(server.in(database), UpgradeTraces.objectName(database));
  }

  void refuseDdl() throws SQLException {
    if (ImportCatalog.isTrue(session, "to_regnamespace('%s') IS NULL".formatted(name))) {
      session.run("BEGIN; " + FUNCTIONS.formatted(name, UpgradeServer.OWN_SESSION) + "; COMMIT");
    }
  }

  /** Locks one table at a time, so it can't deadlock with clients. */
  void guardAndPublishTables() throws SQLException {
    if (!ImportCatalog.isTrue(
        session, "EXISTS (SELECT FROM pg_publication WHERE pubname = '%s')".formatted(name))) {
      session.run("CREATE PUBLICATION " + name);
    }
    var published = new HashSet<>(ImportCatalog.relations(session, ImportCatalog.REPLICATED));
    for (String table :
        ImportCatalog.relations(
            session,
            ImportCatalog.WRITABLE
                + " AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgname = '%s')"
                    .formatted(TRIGGER))) {
      String trigger =
          ("CREATE TRIGGER %s BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %s"
                  + " WHEN (current_setting('%s', true) <> '') EXECUTE FUNCTION %s.fence(); ")
              .formatted(TRIGGER, table, UpgradeTraces.FENCED, name);
      String publication =
          published.contains(table)
              ? "ALTER PUBLICATION %s ADD TABLE ONLY %s; ".formatted(name, table)
              : "";
      TableLocks.runWithLock(session, table, trigger + publication + "COMMIT");
    }
  }

  /**
   * Drops the triggers one by one, because dropping their function would lock all tables at once.
   */
  void remove() throws SQLException {
    for (String table :
        ImportCatalog.column(
            session,
            "SELECT tgrelid::regclass::text FROM pg_trigger WHERE tgname = '%s'"
                .formatted(TRIGGER))) {
      TableLocks.runWithLock(
          session, table, "DROP TRIGGER %s ON %s; COMMIT".formatted(TRIGGER, table));
    }
    session.run(UpgradeTraces.DROP_OBJECTS);
  }
}
