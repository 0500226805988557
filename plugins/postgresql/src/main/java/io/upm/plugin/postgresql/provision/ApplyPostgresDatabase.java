package io.upm.plugin.postgresql.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.config.MissingLocale;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates a database, or updates an existing one to its declaration. Nothing in it is dropped. */
public final class ApplyPostgresDatabase implements AgentAction<ApplyPostgresDatabase.Parameters> {
  private static final String WORD = "[A-Za-z0-9_.@=;-]{1,100}";

  /** The SQLSTATE of CREATE DATABASE for a locale that the C library can't load. */
  private static final String INVALID_LOCALE = "42809";

  /** The column with the ICU locale was renamed in PostgreSQL 17. */
  private static final String DATABASE_PROPERTIES =
      """
      SELECT pg_get_userbyid(datdba) AS owner, pg_encoding_to_char(encoding) AS encoding, datconnlimit,
        CASE datlocprovider WHEN 'c' THEN 'libc' WHEN 'i' THEN 'icu' ELSE 'builtin' END AS provider,
        coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale', datcollate) AS locale,
        NOT datallowconn AND datacl IS NULL AS unfinished
      FROM pg_database d WHERE datname = ?\
      """;

  private static final String EXTENSION =
      "SELECT installed_version FROM pg_available_extensions WHERE name = ?";

  /** Returns no row unless the owner may create the extension and all that it requires. */
  private static final String OWNER_IF_TRUSTED =
      """
      WITH RECURSIVE missing AS (SELECT name, trusted, requires FROM pg_available_extension_versions v
          JOIN pg_available_extensions e USING (name) WHERE version = default_version AND installed_version IS NULL),
        needed AS (SELECT * FROM missing WHERE name = ?
          UNION SELECT m.* FROM missing m JOIN needed n ON m.name = ANY (n.requires))
      SELECT pg_get_userbyid(datdba) AS owner FROM pg_database
      WHERE datname = current_database() AND (SELECT bool_and(trusted) FROM needed)
        AND has_database_privilege(datdba, oid, 'CREATE')
        AND has_schema_privilege(datdba, to_regnamespace('public')::oid, 'CREATE')\
      """;

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("Name of the database.")
          @NotNull
          @Pattern(regexp = DeclaredNames.DATABASE, message = DeclaredNames.DATABASE_WORDS)
          String name,
      @JsonPropertyDescription(
              "Any of owner, schemas, extensions, connectionLimit, encoding, localeProvider, locale, testExtensions, publications.")
          @Nullable Options options) {}

  /**
   * An option that isn't given stays unchanged. A new database gets the server's default for it.
   */
  public record Options(
      @JsonPropertyDescription(
              "Role that owns the database. If it doesn't exist, it is created without a login.")
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          @Nullable String owner,
      @JsonPropertyDescription("Comma-separated schemas.") @Nullable String schemas,
      @JsonPropertyDescription("Comma-separated extensions, which the image must have.")
          @Nullable String extensions,
      @JsonPropertyDescription("Maximum number of concurrent connections.")
          @Pattern(regexp = DeclaredNames.LIMIT, message = DeclaredNames.LIMIT_WORDS)
          @FormField(advanced = true)
          @Nullable String connectionLimit,
      @JsonPropertyDescription("Encoding of the database. Immutable.")
          @Pattern(regexp = WORD, message = "the name of an encoding, such as UTF8")
          @FormField(advanced = true)
          @Nullable String encoding,
      @JsonPropertyDescription("Locale provider of the database. Immutable.")
          @Pattern(regexp = "libc|icu|builtin", message = "libc, icu or, from 17 on, builtin")
          @FormField(advanced = true)
          @Nullable String localeProvider,
      @JsonPropertyDescription("Locale of the database, which determines its collation. Immutable.")
          @Pattern(regexp = WORD, message = "the name of a locale, such as C or de-DE")
          @FormField(advanced = true)
          @Nullable String locale,
      @JsonPropertyDescription(
              "Comma-separated extensions for template1. Each database that any client creates gets them, such as a test database.")
          @FormField(advanced = true)
          @Nullable String testExtensions,
      @JsonPropertyDescription(
              "Comma-separated publications of all tables, for change data capture.")
          @FormField(advanced = true)
          @Nullable String publications) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("apply-database", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Creates a declared database, or updates its owner, schemas, extensions and"
        + " connection limit.";
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(new ProvisionDescriptor(Subject.DATABASE, DropPostgresDatabase.NAME));
  }

  @Override
  public ActionResult run(Parameters declared, ActionContext context) {
    String name = DeclaredNames.requireFits("name", declared.name());
    Options options =
        Objects.requireNonNullElse(
            declared.options(), new Options(null, null, null, null, null, null, null, null, null));
    List<String> schemas = DeclaredNames.parseList("options.schemas", options.schemas());
    List<String> extensions = DeclaredNames.parseList("options.extensions", options.extensions());
    List<String> testExtensions =
        DeclaredNames.parseList("options.testExtensions", options.testExtensions());
    List<String> publications =
        DeclaredNames.parseList("options.publications", options.publications());
    return PostgresProvisioning.onPrimary(
        context,
        server -> {
          requireAvailable(server.session(), "options.extensions", extensions);
          requireAvailable(server.session(), "options.testExtensions", testExtensions);
          boolean created = server.session().rows(DATABASE_PROPERTIES, name).isEmpty();
          if (created) {
            create(server, name, options);
          }
          Map<String, String> found = server.session().rows(DATABASE_PROPERTIES, name).getFirst();
          if (!created) {
            refuseImmutableChange(server, options, found);
          }
          alter(server, name, options, found);
          createSchemasAndExtensions(server, name, schemas, extensions);
          GrantRoles.grantMissing(server, name);
          if (!testExtensions.isEmpty()) {
            createSchemasAndExtensions(
                server, "template1", /* schemas= */ List.of(), testExtensions);
          }
          String warnings = DeclaredPublications.createMissing(server, name, publications);
          return new ActionResult(
              server.result("database " + name, created).message() + warnings, Map.of());
        });
  }

  /**
   * The database allows no connections until it has its privileges, because it can't be created in
   * a transaction.
   */
  private static void create(PostgresProvisioning server, String name, Options options)
      throws SQLException {
    String provider =
        Objects.requireNonNullElse(
            options.localeProvider(),
            server
                .session()
                .rows(DATABASE_PROPERTIES, "template0")
                .getFirst()
                .getOrDefault("provider", ""));
    String locale = provider.equals("libc") ? "LOCALE" : provider + "_LOCALE";
    if (options.owner() != null) {
      server.ensureUnprivilegedRole("options.owner", options.owner());
    }
    try {
      server.change(
          "CREATE DATABASE %s TEMPLATE template0 ALLOW_CONNECTIONS false"
                  .formatted(Quoted.identifier(name))
              + clause("ENCODING", options.encoding())
              + clause("LOCALE_PROVIDER", options.localeProvider())
              + clause(locale, options.locale()));
    } catch (SQLException e) {
      if (options.locale() != null
          && provider.equals("libc")
          && INVALID_LOCALE.equals(e.getSQLState())) {
        throw DeclaredNames.notAllowed(
            "options.locale",
            options.locale(),
            MissingLocale.alternatives(options.locale(), "localeProvider"));
      }
      throw e;
    }
  }

  private static String clause(String option, @Nullable String value) {
    return value == null ? "" : " " + option + " " + Quoted.literal(value);
  }

  private static void refuseImmutableChange(
      PostgresProvisioning server, Options options, Map<String, String> found) throws SQLException {
    if (options.encoding() != null) {
      String sql = "SELECT pg_encoding_to_char(pg_char_to_encoding(?)) AS name";
      String known = server.session().rows(sql, options.encoding()).getFirst().get("name");
      boolean same = Objects.equals(known, found.get("encoding"));
      refuseImmutableChange("encoding", same ? null : options.encoding(), found.get("encoding"));
    }
    refuseImmutableChange("localeProvider", options.localeProvider(), found.get("provider"));
    refuseImmutableChange("locale", options.locale(), found.get("locale"));
  }

  /** Spellings such as en_US.UTF-8 and en_US.utf8 count as equal. */
  private static void refuseImmutableChange(
      String option, @Nullable String declared, @Nullable String actual) {
    if (declared != null
        && actual != null
        && !declared.replaceAll("[-_]", "").equalsIgnoreCase(actual.replaceAll("[-_]", ""))) {
      throw DeclaredNames.notAllowed(
          "options." + option, declared, actual + ", which the database was created with");
    }
  }

  private static void alter(
      PostgresProvisioning server, String name, Options options, Map<String, String> found)
      throws SQLException {
    String database = "DATABASE " + Quoted.identifier(name);
    var changes = new ArrayList<String>();
    if (options.owner() != null && !options.owner().equals(found.get("owner"))) {
      server.ensureUnprivilegedRole("options.owner", options.owner());
      changes.add("ALTER " + database + " OWNER TO " + Quoted.identifier(options.owner()));
    }
    String limit = options.connectionLimit();
    if (limit != null && !limit.equals(found.get("datconnlimit"))) {
      changes.add("ALTER " + database + " CONNECTION LIMIT " + Integer.parseInt(limit));
    }
    if ("t".equals(found.get("unfinished"))) {
      changes.add("REVOKE ALL ON " + database + " FROM PUBLIC");
      changes.add("GRANT CONNECT ON " + database + " TO pg_monitor");
      changes.add("ALTER " + database + " ALLOW_CONNECTIONS true");
    }
    server.change(server.session(), changes);
  }

  private static void createSchemasAndExtensions(
      PostgresProvisioning server, String name, List<String> schemas, List<String> extensions)
      throws SQLException {
    try (PostgresSession databaseSession = server.open(name)) {
      var changes = new ArrayList<String>();
      for (String schema : schemas) {
        if (databaseSession
            .rows("SELECT 1 FROM pg_namespace WHERE nspname = ?", schema)
            .isEmpty()) {
          changes.add(
              "CREATE SCHEMA " + Quoted.identifier(schema) + " AUTHORIZATION pg_database_owner");
        }
      }
      for (String extension : extensions) {
        if (databaseSession.rows(EXTENSION, extension).stream()
            .allMatch(row -> "".equals(row.get("installed_version")))) {
          changes.add(createExtension(databaseSession, extension));
        }
      }
      server.change(databaseSession, changes);
    }
  }

  /** The database's owner must own a trusted extension, or it could not restore its own dumps. */
  private static String createExtension(PostgresSession databaseSession, String extension)
      throws SQLException {
    // With CASCADE, a schema that the extension itself requires takes precedence over this one.
    String create =
        "CREATE EXTENSION IF NOT EXISTS " + Quoted.identifier(extension) + " SCHEMA public CASCADE";
    return PostgresProvisioning.column(databaseSession.rows(OWNER_IF_TRUSTED, extension), "owner")
        .stream()
        .findFirst()
        .map(owner -> "SET ROLE %s; %s; SET ROLE NONE".formatted(Quoted.identifier(owner), create))
        .orElse(create);
  }

  private static void requireAvailable(
      PostgresSession session, String field, List<String> extensions) throws SQLException {
    for (String name : extensions) {
      if (session.rows(EXTENSION, name).isEmpty()) {
        throw DeclaredNames.notAllowed(
            field, name, "extensions that the image has, as listed in pg_available_extensions");
      }
    }
  }
}
