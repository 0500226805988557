package io.upm.plugin.postgresql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The action {@code restore-database}. The dump is loaded into a temporary database, which is
 * renamed when it is complete. So clients never see a partial restore, whatever fails.
 */
public final class DumpRestore implements AgentAction<DumpRestore.Parameters> {
  private static final String TEMPORARY_DATABASE = "upm_restore_in_progress";
  private static final int MAX_NAME_BYTES = 63;

  /** The location of the backup, and the name of the new database. */
  public record Parameters(
      @JsonPropertyDescription("Location of the backup, as logical-backup reported it.")
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String source,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
          @Nullable String region,
      @JsonPropertyDescription("Name of the database to create. The default is the original name.")
          @Nullable String targetDatabase,
      @JsonPropertyDescription(
              "Database to restore from a dump of all databases. Its missing roles are created too.")
          @Nullable String database,
      @JsonPropertyDescription(
              "Omits the database's own settings, privileges and comment. Only its owner may then connect.")
          @FormField(advanced = true)
          @Nullable Boolean skipSettings) {
    public Parameters(
        String source,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String targetDatabase,
        @Nullable String database) {
      this(source, endpoint, region, targetDatabase, database, /* skipSettings= */ null);
    }
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "restore-database", Parameters.class, false, Engine.RUNNING, true);
  }

  @Override
  public String description() {
    return "Creates a new database from a logical-backup while the server is running.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    FoundBackup dump =
        FoundBackup.find(
            new SourceParameters(parameters.source(), parameters.endpoint(), parameters.region()),
            PostgresEngine.DESCRIPTOR,
            context);
    int major = PostgresEngine.majorVersion(context.instance());
    if (!dump.manifest().method().equals(DatabaseDump.NAME)) {
      throw dump.refusal("a logical-backup (restore takes a physical-backup)");
    }
    if (dump.version().at(0) > major) {
      throw Place.wrong(
          "source",
          parameters.source(),
          "a dump of PostgreSQL %d or earlier; this one is from %s"
              .formatted(major, dump.version()));
    }
    String prefix = findPrefix(dump, parameters.database());
    String requested = parameters.targetDatabase();
    String name =
        requested == null || requested.isBlank()
            ? dump.manifest().position().getOrDefault(prefix + "database", "")
            : requested;
    try (PostgresSession session =
        PostgresSession.openLocal(
            context.instance(), context.accounts(), PrivateRecovery.UNLIMITED)) {
      check(name, session, context);
      String properties =
          Boolean.TRUE.equals(parameters.skipSettings())
              ? ""
              : DumpedGlobals.readProperties(dump, prefix, context);
      session.prepareForDdl();
      DumpedGlobals.createMissingRoles(dump, session, context);
      load(dump, prefix, properties, name, session, context);
    } catch (SQLException e) {
      throw PostgresFailure.isServerError(e)
          ? PluginException.user("the database can't be created: " + PostgresFailure.message(e), e)
          : PostgresFailure.queryFailed(e);
    }
    return new ActionResult(
        "backup %s is restored as database %s".formatted(dump.place(), name),
        Map.of("database", name));
  }

  /** Returns what precedes the names of a database's objects and manifest values. */
  private static String findPrefix(FoundBackup dump, @Nullable String database) {
    var prefixes = new TreeMap<String, String>();
    dump.manifest()
        .position()
        .forEach((key, value) -> {
          if (key.matches("(\\d+\\.)?database")) {
            prefixes.put(value, key.replace("database", ""));
          }
        });
    String prefix =
        database == null || database.isBlank()
            ? (prefixes.containsValue("") ? "" : null)
            : prefixes.get(database);
    if (prefix == null) {
      throw Place.wrong("database", database, "one of " + String.join(", ", prefixes.keySet()));
    }
    return prefix;
  }

  private static void check(String name, PostgresSession session, ActionContext context)
      throws SQLException {
    if (session.inRecovery()) {
      throw PluginException.user(
          "spec.targetUnit: %s is a standby; name the primary instead"
              .formatted(context.instance().identity().unit()));
    }
    if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES
        || !session.rows("SELECT 1 FROM pg_database WHERE datname::text = ?", name).isEmpty()) {
      throw Place.wrong("targetDatabase", name, "an unused database name of at most 63 bytes");
    }
  }

  private static void load(
      FoundBackup dump,
      String prefix,
      String properties,
      String name,
      PostgresSession session,
      ActionContext context)
      throws SQLException {
    var staged = new StagedDatabase(TEMPORARY_DATABASE, session, context);
    try {
      staged.load(
          dump,
          prefix,
          properties,
          failure -> {
            throw failure;
          });
      staged.reveal(dump, prefix, name);
    } finally {
      // A cancellation has interrupted this thread, which would close the connection.
      boolean interrupted = Thread.interrupted();
      session.within(Duration.ofMinutes(5));
      staged.drop();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
