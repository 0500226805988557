package io.upm.plugin.postgresql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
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
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The action {@code logical-backup}, which dumps one database in pg_dump's custom format. */
public final class DatabaseDump extends BackupAction<DatabaseDump.Parameters> {
  static final String NAME = "logical-backup";
  static final String DATA = "data.dump";

  /**
   * Selects the options that the database was created with. The column with a provider's locale was
   * renamed in PostgreSQL 17.
   */
  private static final String DESCRIBE =
      "SELECT datname AS database, pg_get_userbyid(datdba) AS owner, pg_encoding_to_char(encoding) AS encoding,"
          + " datcollate AS lc_collate, datctype AS lc_ctype, datlocprovider AS provider,"
          + " coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale,"
          + " to_jsonb(d) ->> 'daticurules' AS icu_rules FROM pg_database d WHERE datallowconn AND datname::text = ?";

  /** The {@link BackupParameters}, and the database. */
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
      @JsonPropertyDescription("Name of the database.") @NotNull String database) {}

  public DatabaseDump(InstantSource clock) {
    super(PostgresEngine.DESCRIPTOR, NAME, Parameters.class, clock);
  }

  @Override
  public String description() {
    return "Dumps one database to an object store while the server is running.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    BackupSource.requireCurrentData(context);
    Map<String, String> database = describe(parameters.database(), context);
    String omitted = unloggedTablesOnStandby(parameters.database(), context);
    var common =
        new BackupParameters(
            parameters.destination(),
            parameters.endpoint(),
            parameters.region(),
            parameters.compression(),
            parameters.encryption());
    try (NewBackup backup = begin(NAME, set -> set.below("databases"), common, context)) {
      List<String> arguments = List.of("--format=custom", "--compress=0", "--no-subscriptions");
      Feed dump = Feed.of(BackupClient.spec(context, "pg_dump", parameters.database(), arguments));
      backup.put(DATA, dump, bytes -> context.progress(new Progress(bytes, 0, "dumping")));
      backup.publish(database);
      if (omitted.equals("0")) {
        return backup.result(Map.of("database", parameters.database()));
      }
      ActionResult result =
          backup.result(Map.of("database", parameters.database(), "emptyUnloggedTables", omitted));
      return new ActionResult(
          "%s; it lacks the rows of %s unlogged tables, which only the primary has"
              .formatted(result.message(), omitted),
          result.values());
    }
  }

  /** On a standby, pg_dump omits the rows of unlogged tables without a warning. */
  private static String unloggedTablesOnStandby(String database, ActionContext context) {
    PostgresLogin login = PostgresLogin.administrator(context.instance(), context.accounts());
    try (PostgresSession session =
        PostgresSession.open(login.withDatabase(database), Duration.ofMinutes(1))) {
      return session.value(
          "SELECT count(*) FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' AND pg_is_in_recovery()");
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
