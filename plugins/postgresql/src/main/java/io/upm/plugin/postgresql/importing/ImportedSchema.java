package io.upm.plugin.postgresql.importing;

import static io.upm.plugin.postgresql.importing.ImportCatalog.column;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the target database with the source's roles and schema, and no rows. It is built under
 * the import's own name and then renamed, so an abort never mistakes a user's database for it.
 */
final class ImportedSchema {
  /**
   * The roles that the database refers to, and their members. The bootstrap superuser has no
   * dependencies.
   */
  private static final String ROLES =
      """
      WITH RECURSIVE here AS (SELECT oid FROM pg_database WHERE datname = current_database()),
      used(oid) AS (
        SELECT refobjid FROM pg_shdepend WHERE refclassid = 'pg_authid'::regclass
          AND (dbid IN (TABLE here) OR classid = 'pg_database'::regclass AND objid IN (TABLE here))
        UNION SELECT member FROM pg_auth_members JOIN used ON roleid = used.oid)
      SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' AND (oid IN (TABLE used) OR oid = 10) ORDER BY 1
      """;

  private static final String DATABASE_GRANTS =
      """
      SELECT format('GRANT %%s ON DATABASE %s TO %%s', privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
      FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))) WHERE datname = current_database()
      """;

  private static final String DATABASE_SETTINGS =
      "SELECT unnest(setconfig) FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase WHERE setrole = 0 AND datname = current_database()";

  private final PostgresImportServers servers;
  private final ActionContext context;
  private final SqlSession source;
  private final SqlSession local;

  ImportedSchema(
      PostgresImportServers servers, ActionContext context, SqlSession source, SqlSession local) {
    this.servers = servers;
    this.context = context;
    this.source = source;
    this.local = local;
  }

  static List<String> roles(SqlSession source) throws SQLException {
    return column(source, ROLES);
  }

  void create() throws SQLException {
    String fingerprint = ImportCatalog.fingerprint(source);
    createRoles();
    createDatabase();
    copyDefinitions();
    try (SqlSession staging = servers.openLocal(servers.name())) {
      Optional<DeclaredOwner> owner = DeclaredOwner.find(source, local, servers.targetDatabase());
      if (owner.isPresent()) {
        owner.get().adoptObjects(staging);
      }
      ImportMarker.create(staging, servers.name());
      ImportRecord.create(staging, servers.name(), fingerprint);
      copySettings(staging);
    }
    replaceEmptyDatabase();
  }

  /** A role that is privileged on the target, such as UPM's superuser, gets no new members. */
  private void createRoles() throws SQLException {
    List<String> roles = roles(source);
    var created = new ArrayList<>(roles);
    created.removeAll(column(local, "SELECT rolname FROM pg_roles"));
    List<String> privileged =
        column(
            local,
            "SELECT a.rolname FROM pg_roles a, pg_roles r WHERE (r.rolsuper OR r.rolreplication OR r.rolname ~ '^pg_.*_server_') AND pg_has_role(a.oid, r.oid, 'MEMBER')");
    var statements =
        new ArrayList<>(
            created.stream().map(role -> "CREATE ROLE " + Quoted.identifier(role)).toList());
    for (Map<String, String> row :
        source.rows(
            "SELECT DISTINCT pg_get_userbyid(roleid) AS role, pg_get_userbyid(member) AS member FROM pg_auth_members")) {
      String role = row.getOrDefault("role", "");
      String member = row.getOrDefault("member", "");
      if (roles.contains(role)
          && roles.contains(member)
          && !privileged.contains(role)
          && !privileged.contains(member)) {
        statements.add(
            "GRANT %s TO %s".formatted(Quoted.identifier(role), Quoted.identifier(member)));
      }
    }
    local.run(String.join("; ", statements));
  }

  /** The connection limit keeps all but superusers out until the cutover. */
  private void createDatabase() throws SQLException {
    Map<String, String> options = ImportCatalog.databaseOptions(source);
    var sql =
        new StringBuilder(
            "CREATE DATABASE %s TEMPLATE template0 CONNECTION LIMIT 0".formatted(servers.name()));
    options.forEach((option, value) -> {
      if (!value.isEmpty()) {
        String keyword =
            option.equals("locale") ? options.get("locale_provider") + "_locale" : option;
        sql.append(' ').append(keyword).append(' ').append(Quoted.literal(value));
      }
    });
    local.run(sql.toString());
    local.run(
        "REVOKE ALL ON DATABASE %1$s FROM PUBLIC; GRANT CONNECT ON DATABASE %1$s TO pg_monitor; "
                .formatted(servers.name())
            + String.join("; ", column(source, DATABASE_GRANTS.formatted(servers.name()))));
  }

  private void copyDefinitions() {
    Instance instance = context.instance();
    Path dump = instance.layout().data().resolve("import-schema.dump");
    Path passfile = instance.layout().run().resolve("import-pgpass");
    PostgresPrograms programs = PostgresPrograms.of(instance);
    try {
      programs.run(
          context.processes(),
          "pg_dump",
          List.of(
              "--dbname=" + servers.sourceConninfo(passfile),
              "--no-password",
              "--schema-only",
              "--format=custom",
              "--no-publications",
              "--no-subscriptions",
              "--no-security-labels",
              "--exclude-schema=upm_import_*",
              "--lock-wait-timeout=60000",
              "--file=" + dump),
          "",
          PostgresImportServers.UNLIMITED);
      PostgresLogin login =
          PostgresLogin.administrator(instance, context.accounts()).withDatabase(servers.name());
      Passfile.write(passfile, Map.of(login.user(), login.password()));
      programs.run(
          context.processes(),
          "pg_restore",
          List.of(
              "--dbname=" + login.conninfo(passfile),
              "--no-password",
              "--exit-on-error",
              "--no-tablespaces",
              dump.toString()),
          "",
          PostgresImportServers.UNLIMITED);
    } finally {
      FileWork.run(
          "the import's files can't be deleted",
          () -> {
            Files.deleteIfExists(passfile);
            Files.deleteIfExists(dump);
          });
    }
  }

  /** FROM CURRENT keeps the quoting of lists, such as search_path. */
  private void copySettings(SqlSession staging) throws SQLException {
    for (String setting : column(source, DATABASE_SETTINGS)) {
      String[] parts = setting.split("=", 2);
      try {
        staging.run(
            "SELECT pg_catalog.set_config(%s, %s, true); ALTER DATABASE %s SET %s FROM CURRENT"
                .formatted(
                    Quoted.literal(parts[0]),
                    Quoted.literal(parts[1]),
                    servers.name(),
                    Quoted.identifier(parts[0])));
      } catch (SQLException e) {
        throw PluginException.user(
            "The database's setting %s can't be copied: %s. Reset it on the source with ALTER DATABASE."
                .formatted(parts[0], PostgresFailure.message(e)),
            e);
      }
    }
  }

  private void replaceEmptyDatabase() throws SQLException {
    String database = Quoted.identifier(servers.targetDatabase());
    if (ImportCatalog.hasDatabase(local, servers.targetDatabase())) {
      try (SqlSession existing = servers.openTarget()) {
        if (!ImportCatalog.userObjects(existing).isEmpty()) {
          throw PluginException.user(
              "Database %s of the UnitSet is no longer empty. Stop the clients that write to it."
                  .formatted(database));
        }
      }
      // Without FORCE this fails if a client is connected, which might be about to write.
      local.run("DROP DATABASE " + database);
    }
    local.run("ALTER DATABASE %s RENAME TO %s".formatted(servers.name(), database));
  }
}
