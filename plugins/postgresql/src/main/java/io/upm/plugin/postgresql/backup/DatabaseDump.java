package io.upm.plugin.postgresql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.FormField;
import io.upm.spi.store.Feed;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The action {@code logical-backup}, which dumps one database, or each database and the roles, in
 * pg_dump's custom format. With several databases, the names of their objects and manifest values
 * start with a number and a dot.
 */
public final class DatabaseDump extends GuardedBackupAction<DatabaseDump.Parameters> {
  static final String NAME = "logical-backup";
  static final String DATA = "data.dump";
  static final String NO_PREFIX = "";

  /**
   * While pg_dump waits for one table, it blocks DDL on those that it has locked, and switchovers.
   */
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);

  /**
   * Selects the options that the database was created with. The column with a provider's locale was
   * renamed in PostgreSQL 17.
   */
  private static final String DESCRIBE =
      "SELECT datname AS database, pg_get_userbyid(datdba) AS owner, datconnlimit AS connection_limit, pg_encoding_to_char(encoding) AS encoding,"
          + " datcollate AS lc_collate, datctype AS lc_ctype, datlocprovider AS provider,"
          + " coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale,"
          + " to_jsonb(d) ->> 'daticurules' AS icu_rules FROM pg_database d WHERE datallowconn AND datname::text = ?";

  /** A connection limit of -2 marks a database that is being dropped. */
  private static final String DATABASES =
      "SELECT datname, datallowconn FROM pg_database WHERE datconnlimit <> -2 AND datname <> 'template0' ORDER BY 1";

  private static final String USER_TABLES =
      "SELECT 1 FROM pg_class c WHERE oid >= 16384 AND relkind = 'r' AND relpersistence <> 't'"
          + " AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (c.tableoid, c.oid, 'e')) LIMIT 1";

  /** The {@link BackupParameters}, and the databases. */
  public record Parameters(
      @JsonPropertyDescription(BackupParameters.DESTINATION)
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String destination,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
          @Nullable String region,
      @JsonPropertyDescription(BackupParameters.COMPRESSION)
          @Pattern(regexp = WantedEncoding.COMPRESSION, message = WantedEncoding.COMPRESSION_WORDS)
          @FormField(advanced = true)
          @Nullable String compression,
      @JsonPropertyDescription(WantedEncoding.DESCRIPTION)
          @Pattern(regexp = WantedEncoding.ENCRYPTION, message = WantedEncoding.ENCRYPTION_WORDS)
          @FormField(advanced = true)
          @Nullable String encryption,
      @JsonPropertyDescription(
              "Name of the database. If omitted, all databases and the roles are dumped.")
          @Nullable String database,
      @JsonPropertyDescription("Databases that a dump of all databases leaves out.")
          @FormField(advanced = true)
          @Nullable List<String> omitDatabases) {

    /** Creates parameters that omit no database. */
    public Parameters(
        String destination,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String compression,
        @Nullable String encryption,
        @Nullable String database) {
      this(destination, endpoint, region, compression, encryption, database, null);
    }
  }

  public DatabaseDump(InstantSource clock) {
    super(PostgresEngine.DESCRIPTOR, NAME, Parameters.class, clock);
  }

  @Override
  public String description() {
    return "Dumps one database, or all with the roles, to an object store while the server is running.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    BackupSource.requireCurrentData(context);
    if (!query(PostgresLogin.MAINTENANCE, UpgradeTraces.FIND, context).isEmpty()) {
      throw PluginException.user(
          "A dump would contain the triggers of the running online upgrade. Take a physical-backup, or finish or cancel the upgrade.");
    }
    String named = Objects.requireNonNullElse(parameters.database(), "");
    List<String> names =
        named.isBlank()
            ? allDatabases(
                Objects.requireNonNullElse(parameters.omitDatabases(), List.of()), context)
            : List.of(named);
    // On a standby, pg_dump omits their rows without a warning.
    UnloggedTables unlogged =
        isStandby(context)
            ? UnloggedTables.find(names::contains, context)
            : new UnloggedTables(List.of());
    var common =
        new BackupParameters(
            parameters.destination(),
            parameters.endpoint(),
            parameters.region(),
            parameters.compression(),
            parameters.encryption());
    try (NewBackup backup = begin(NAME, set -> set.below("databases"), common, context)) {
      var position = new HashMap<String, String>();

      Function<String, String> prefix =
          name -> named.isBlank() ? names.indexOf(name) + "." : NO_PREFIX;
      for (String name : names) {
        describe(name, context)
            .forEach((key, value) -> position.put(prefix.apply(name) + key, value));
        DumpLocks.read(name, context).require();
      }
      names.forEach(name -> putObjects(name, prefix.apply(name), backup, context));
      if (named.isBlank()) {
        DumpedGlobals.storeRoles(backup, context);
      }
      backup.publish(position);
      return unlogged.addTo(backup.result(Map.of("database", String.join(", ", names))));
    }
  }

  /** Puts the objects of a dump's only database, and returns the values for its manifest. */
  public static Map<String, String> store(String name, NewBackup backup, ActionContext context) {
    putObjects(name, NO_PREFIX, backup, context);
    return describe(name, context);
  }

  private static void putObjects(
      String name, String prefix, NewBackup backup, ActionContext context) {
    Feed dump =
        Feed.of(
            PostgresClient.superuser(context)
                .spec(
                    "pg_dump",
                    name,
                    List.of(
                        "--format=custom",
                        // A name may be a keyword in the version that restores it.
                        "--quote-all-identifiers",
                        "--compress=0",
                        "--lock-wait-timeout=" + LOCK_TIMEOUT.toMillis(),
                        "--no-subscriptions")));
    try {
      backup.put(
          prefix + DATA,
          dump,
          bytes -> context.progress(new Progress(bytes, 0, "dumping " + name)));
    } catch (PluginException e) {
      throw DumpLocks.explain(e, name, context);
    }
    DumpedGlobals.storeProperties(backup, prefix, name, context);
  }

  static boolean isDumpObject(String name) {
    return Set.of(DATA, DumpedGlobals.PROPERTIES, DumpedGlobals.ROLES)
        .contains(name.replaceFirst("^\\d+\\.", ""));
  }

  /**
   * @throws PluginException of kind USER if one can't be dumped, and the user has not named it
   */
  private static List<String> allDatabases(List<String> omitted, ActionContext context) {
    var names = new ArrayList<String>();
    for (Map<String, String> row : query(PostgresLogin.MAINTENANCE, DATABASES, context)) {
      String name = row.getOrDefault("datname", "");
      boolean isOpen = "t".equals(row.get("datallowconn"));
      if (omitted.contains(name)
          || (name.equals("template1")
              && (!isOpen || query(name, USER_TABLES, context).isEmpty()))) {
        continue;
      }
      if (!isOpen) {
        throw PluginException.user(
            "Database %s can't be dumped, because it allows no connections. Run ALTER DATABASE %s ALLOW_CONNECTIONS true, or name it in the parameter omitDatabases."
                .formatted(name, Quoted.identifier(name)));
      }
      names.add(name);
    }
    return names;
  }

  private static boolean isStandby(ActionContext context) {
    return !query(PostgresLogin.MAINTENANCE, "SELECT 1 WHERE pg_is_in_recovery()", context)
        .isEmpty();
  }

  private static List<Map<String, String>> query(
      String database, String query, ActionContext context) {
    PostgresLogin login = PostgresLogin.administrator(context.instance(), context.accounts());
    try (PostgresSession session =
        PostgresSession.open(login.withDatabase(database), Duration.ofMinutes(1))) {
      return session.rows(query);
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private static Map<String, String> describe(String name, ActionContext context) {
    try (PostgresSession session =
        PostgresSession.openLocal(context.instance(), context.accounts(), Duration.ofMinutes(1))) {
      List<Map<String, String>> found = session.rows(DESCRIBE, name);
      if (found.isEmpty()) {
        String all =
            session.value(
                "SELECT string_agg(datname, ', ' ORDER BY datname) FROM pg_database WHERE datallowconn");
        throw Place.wrong("database", name, "one of " + all);
      }
      return found.getFirst();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
