package io.upm.plugin.mysql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.DumpScope;
import io.upm.plugin.mysql.dump.MemoryTables;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.FormField;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Streams a consistent dump of all databases and accounts, or of one database, from a running
 * server into an object store.
 */
public final class LogicalBackup extends GuardedBackupAction<LogicalBackup.Parameters> {
  public static final String NAME = MysqlActions.LOGICAL_BACKUP;

  /**
   * The action's parameters.
   *
   * @param destination the root location of the backups
   * @param endpoint the URL of the object store
   * @param region the region of the bucket
   * @param compression zstd, gzip or none
   * @param encryption AES256 or none
   * @param backupType full, database or table
   * @param database the only database to dump
   * @param tables the only tables of that database to dump
   * @param omit the kinds of data that the dump may lack
   */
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
              "full, database or table. Optional; it must agree with the parameters"
                  + " database and tables.")
          @FormField(hidden = true)
          @Nullable String backupType,
      @JsonPropertyDescription(
              "Dumps only this database, which restore-database can load into a running"
                  + " server. If omitted, the whole server is dumped, for restore.")
          @Nullable String database,
      @JsonPropertyDescription("Dumps only these tables of the database.")
          @Nullable List<String> tables,
      @JsonPropertyDescription(AcceptedOmissions.DESCRIPTION) @FormField(advanced = true)
          @Nullable String omit) {
    /** Takes a dump that may lack only what the set's annotation names. */
    public Parameters(
        String destination,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String compression,
        @Nullable String encryption,
        @Nullable String backupType,
        @Nullable String database,
        @Nullable List<String> tables) {
      this(
          destination,
          endpoint,
          region,
          compression,
          encryption,
          backupType,
          database,
          tables,
          /* omit= */ null);
    }

    private BackupParameters common() {
      return new BackupParameters(destination, endpoint, region, compression, encryption);
    }
  }

  public LogicalBackup(InstantSource clock) {
    super(MysqlEngine.DESCRIPTOR, NAME, Parameters.class, clock);
  }

  @Override
  public String description() {
    return "Stores a consistent dump of all databases, or of one, in an object store.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Optional<DumpScope> part =
        DumpScope.of(parameters.backupType(), parameters.database(), parameters.tables());
    BlankReplica.refuse(context);
    try (NewBackup backup =
        part.isPresent()
            ? begin(DumpScope.METHOD, DumpScope::folder, parameters.common(), context)
            : begin(parameters.common(), context)) {
      Preflight facts = LocalMysql.query(context, session -> facts(part, session));
      var accepted = new AcceptedOmissions(context.instance(), parameters.omit());
      var dump = new StoredDump(part, facts.lost(), facts.bytes(), accepted, context);
      var views =
          new OmittedRows(
              OmittedRows.Kind.INVALID_VIEWS,
              facts.lost().size(),
              ImportFindings.list(facts.lost()));
      dump.checkOmission(views);
      List<String> limits = dump.describeLimits();
      DisabledEvents idle = DisabledEvents.read(context);

      var position =
          new LinkedHashMap<>(
              BinlogArchiver.markIfContinued(facts.known(), backup, context.instance()));
      position.putAll(
          FileWork.get("the dump's files can't be written", () -> dump.storeIn(backup)));
      // The dump of one database is loaded into a running server, which keeps the rows.
      Optional<OmittedRows> omitted =
          part.isPresent()
              ? Optional.empty()
              : Optional.of(LocalMysql.query(context, MemoryTables::find));
      omitted.ifPresent(rows -> position.putAll(rows.manifestValues()));
      position.putAll(views.manifestValues());
      backup.publish(idle.addTo(position));
      position.putAll(views.resultValues());
      omitted.ifPresent(rows -> position.putAll(rows.resultValues()));
      return backup.result(
          "backup %s is complete%s%s%s"
              .formatted(
                  backup.place(),
                  listIfAny(", without these invalid views: ", facts.lost()),
                  position.containsKey(StoredDump.PREPARED)
                      ? "; it lacks the prepared transactions that XA RECOVER lists, so take another one when they have ended"
                      : "",
                  limits.stream().map("; "::concat).collect(Collectors.joining())
                      + StoredDump.describeOmitted(position)
                      + omitted.map(MemoryTables::describeLoss).orElse("")),
          position);
    }
  }

  private static String listIfAny(String prefix, List<String> names) {
    return names.isEmpty() ? "" : prefix + String.join(", ", names);
  }

  /**
   * What is read from the server before the dump.
   *
   * @param bytes the size of the tables, as an estimate for the dump
   * @param known the manifest's values for a partial backup
   * @param lost the invalid views, which can't be dumped
   */
  private record Preflight(long bytes, Map<String, String> known, List<String> lost) {}

  private static Preflight facts(Optional<DumpScope> part, MysqlSession session)
      throws SQLException {
    session.within(StoredDump.SETUP_TIMEOUT);
    session.run(Sql.UNCACHED_STATISTICS);
    if (part.isPresent()) {
      Map<String, String> known = part.get().manifestValues(session);
      return new Preflight(part.get().bytes(session), known, InvalidViews.of(part, session));
    }
    return new Preflight(
        session
            .row(
                "SELECT CAST(COALESCE(SUM(data_length), 0) AS UNSIGNED) AS bytes"
                    + " FROM information_schema.tables")
            .map(row -> Long.parseLong(row.get("bytes")))
            .orElse(0L),
        Map.of(),
        InvalidViews.of(part, session));
  }
}
