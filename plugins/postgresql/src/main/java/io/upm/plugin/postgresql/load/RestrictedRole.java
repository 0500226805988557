package io.upm.plugin.postgresql.load;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;

/**
 * A temporary role that evaluates users' expressions in one database. It starts as a member of no
 * role, and an event trigger keeps the functions that it calls from running DDL. So they can't
 * replace an object that the superuser refers to later.
 *
 * @param session a superuser's session in that database
 * @param schema the schema for the event trigger's function
 */
public record RestrictedRole(SqlSession session, String schema) {
  /** Declared users can't have such a name. */
  private static final String PREFIX = "upm:";

  /**
   * The call stack has more than one line if a function has sent the statement. A function may also
   * have left a search path, which must not apply to the next definition.
   */
  private static final String GUARD =
      """
      CREATE SCHEMA IF NOT EXISTS %1$s;
      CREATE FUNCTION %1$s.guard() RETURNS event_trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
      DECLARE stack text;
      BEGIN
        IF session_user <> '%2$s' THEN RETURN; END IF;
        GET DIAGNOSTICS stack = PG_CONTEXT;
        IF strpos(stack, chr(10)) > 0 THEN
          RAISE 'a function of the database may not run %% while the database is being loaded', tg_tag;
        END IF;
        SET search_path = '';
      END $$;
      CREATE EVENT TRIGGER %1$s ON ddl_command_start EXECUTE FUNCTION %1$s.guard();
      ALTER EVENT TRIGGER %1$s ENABLE ALWAYS
      """;

  /**
   * A function that only superusers may call stays closed, unless it is immutable or a trigger's.
   */
  private static final String MISSING_ACCESS =
      """
      SELECT format('GRANT %%s TO "%1$s"', privilege) FROM (
        SELECT format('CONNECT ON DATABASE %%I', current_database())
        UNION ALL SELECT format('ALL ON SCHEMA %%I', nspname) FROM pg_namespace
          WHERE nspname !~ '^(pg_|information_schema$)' AND NOT has_schema_privilege('%1$s', oid, 'CREATE')
        UNION ALL SELECT format('USAGE ON FOREIGN SERVER %%I', srvname) FROM pg_foreign_server WHERE NOT EXISTS (SELECT FROM pg_user_mapping)
        UNION ALL SELECT format('EXECUTE ON ROUTINE %%s', oid::regprocedure) FROM pg_proc
          WHERE oid >= 16384 AND NOT has_function_privilege('%1$s', oid, 'EXECUTE') AND (provolatile = 'i' OR prorettype = 'trigger'::regtype
            OR EXISTS (SELECT FROM aclexplode(proacl) JOIN pg_roles r ON r.oid = grantee WHERE NOT rolsuper AND rolname !~ '^pg_'))) p(privilege)
      """;

  public String name() {
    return PREFIX + schema;
  }

  public String quotedName() {
    return Quoted.identifier(name());
  }

  /** Creates the role, which has no password yet. */
  public void create() throws SQLException {
    session.run(
        "CREATE ROLE %s LOGIN BYPASSRLS; %s"
            .formatted(quotedName(), GUARD.formatted(schema, name())));
    LoadSettings.apply(session, name());
  }

  /** Lets the role use the schemas and functions that exist by now. */
  public void grantAccess() throws SQLException {
    session.run(PostgresSession.executeEach(MISSING_ACCESS.formatted(name())));
  }

  /** Removes the role's privileges and event trigger from the database. */
  public void revokeAccess() throws SQLException {
    session.run(
        "DROP OWNED BY %s; DROP FUNCTION IF EXISTS %s.guard CASCADE"
            .formatted(quotedName(), schema));
  }

  /**
   * Drops the roles whose schemas match a pattern. A role that another database still refers to
   * only loses its login.
   */
  public static void dropAll(SqlSession session, String schemaPattern) throws SQLException {
    session.run(dropAllStatement(schemaPattern));
  }

  static String dropAllStatement(String schemaPattern) {
    return """
    DO $$DECLARE one name; BEGIN FOR one IN SELECT rolname FROM pg_roles WHERE rolname ~ '^%s$' LOOP
      PERFORM pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = one;
      EXECUTE format('ALTER ROLE %%I NOLOGIN', one);
      BEGIN
        EXECUTE format('DROP OWNED BY %%1$I; DROP ROLE %%1$I', one);
      EXCEPTION WHEN dependent_objects_still_exist THEN NULL;
      END;
    END LOOP; END$$
    """
        .formatted(PREFIX + schemaPattern);
  }
}
