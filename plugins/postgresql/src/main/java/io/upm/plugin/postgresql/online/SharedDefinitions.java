package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares what no event trigger can freeze: roles, databases and their settings. It also compares
 * the tables' columns, in case a superuser has bypassed the {@link SchemaFreeze}.
 */
record SharedDefinitions(UpgradeServer writer, UpgradeServer fenced) {
  private static final String OWN_ROLES = "rolname !~ '^(pg_|upm:)'";

  /** pg_upgrade quotes lists anew. A subscription gives the superuser settings of its own. */
  private static final String GLOBALS =
      """
      SELECT 'role ' || rolname AS name, concat_ws(' ', rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication, rolbypassrls,
          rolconnlimit, extract(epoch FROM rolvaliduntil),
          ARRAY(SELECT DISTINCT roleid::regrole::text COLLATE "C" FROM pg_auth_members WHERE member = r.oid ORDER BY 1)) AS definition
        FROM pg_authid r WHERE %s
      UNION ALL SELECT 'database ' || datname, datdba::regrole::text FROM pg_database WHERE datname <> 'template0'
      UNION ALL SELECT concat_ws(' ', 'setting', split_part(s, '=', 1), 'of role ' || rolname, 'in database ' || datname), translate(s, '" ', '')
        FROM pg_db_role_setting LEFT JOIN pg_roles r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) s
        WHERE CASE WHEN setrole = 0 THEN s !~ '^(upm_upgrade\\.|default_transaction_read_only=)' ELSE rolname <> current_user AND %1$s END
      """
          .formatted(OWN_ROLES);

  private static final String COLUMNS =
      """
      SELECT 'table ' || c.oid::regclass::text AS name, (SELECT md5(string_agg(attname || ' ' || format_type(atttypid, atttypmod), ',' ORDER BY attname))
        FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped) AS definition %s AND %s
      """
          .formatted(ImportCatalog.RELATIONS, ImportCatalog.WRITABLE);

  private static final String PASSWORDS =
      "SELECT rolname AS name, rolpassword AS definition FROM pg_authid WHERE " + OWN_ROLES;

  Optional<String> findDifferentGlobals() throws SQLException {
    return findDifference(writer.maintenance(), fenced.maintenance(), GLOBALS);
  }

  void requireSameTables() throws SQLException {
    for (String database : writer.databases()) {
      Optional<String> difference =
          findDifference(writer.in(database), fenced.in(database), COLUMNS);
      if (difference.isPresent()) {
        throw PluginException.user(difference.get());
      }
    }
  }

  /** A proxy's waiting clients can log in only where their verifier has the same salt. */
  void copyPasswords() throws SQLException {
    Map<String, String> current = read(writer.maintenance(), PASSWORDS);
    for (String role :
        ImportFindings.differingKeys(current, read(fenced.maintenance(), PASSWORDS))) {
      String verifier = current.getOrDefault(role, "");
      fenced
          .maintenance()
          .run(
              Unlogged.statements(
                  "ALTER ROLE %s PASSWORD %s"
                      .formatted(
                          Quoted.identifier(role),
                          verifier.isEmpty() ? "NULL" : Quoted.literal(verifier))));
    }
  }

  private Optional<String> findDifference(SqlSession one, SqlSession other, String query)
      throws SQLException {
    List<String> names = ImportFindings.differingKeys(read(one, query), read(other, query));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("These differ between %s and %s, because logical replication doesn't carry them: %s."
                    + " Undo the change, or repeat it on %2$s after SET default_transaction_read_only = off.")
                .formatted(writer.name(), fenced.name(), ImportFindings.list(names)));
  }

  private static Map<String, String> read(SqlSession session, String query) throws SQLException {
    return session.rows(query).stream()
        .collect(
            Collectors.toMap(
                row -> row.getOrDefault("name", ""), row -> row.getOrDefault("definition", "")));
  }
}
