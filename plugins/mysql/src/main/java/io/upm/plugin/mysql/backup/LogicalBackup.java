package io.upm.plugin.mysql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerBeside;
import io.upm.plugin.mysql.event.IdleEvents;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A consistent dump of all databases and accounts, or of one database, streamed into an object
 * store while the server serves. Its position in the server's history is that of the dump itself.
 */
public final class LogicalBackup extends BackupAction<LogicalBackup.Wanted> {
  static final String NAME = "logical-backup";
  static final String DATA = "data.sql";
  static final String GTID_SET = "gtidExecuted";

  private static final List<String> ALL =
      List.of("--all-databases", "--set-gtid-purged=ON", "--routines", "--events");

  /**
   * Parameters of the action.
   *
   * @param destination place of the backups
   * @param endpoint URL of the store
   * @param region its region
   * @param compression zstd, gzip or none
   * @param encryption AES256 or none
   * @param backupType full, database or table
   * @param database the only one that is wanted
   * @param tables those of its tables that are wanted
   */
  public record Wanted(
      @JsonPropertyDescription(BackupParameters.DESTINATION)
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String destination,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @Nullable String region,
      @JsonPropertyDescription(BackupParameters.COMPRESSION)
          @Pattern(regexp = WantedEncoding.COMPRESSION, message = WantedEncoding.COMPRESSION_WORDS)
          @Nullable String compression,
      @JsonPropertyDescription(WantedEncoding.DESCRIPTION)
          @Pattern(regexp = WantedEncoding.ENCRYPTION, message = WantedEncoding.ENCRYPTION_WORDS)
          @Nullable String encryption,
      @JsonPropertyDescription(
              "full (without database), database or table: what the other parameters mean, said"
                  + " once more.")
          @Nullable String backupType,
      @JsonPropertyDescription(
              "Only this database, which restore-database brings back into a server that runs;"
                  + " without it, all there is, for restore.")
          @Nullable String database,
      @JsonPropertyDescription("Only these tables of the database.")
          @Nullable List<String> tables) {
    private BackupParameters to() {
      return new BackupParameters(destination, endpoint, region, compression, encryption);
    }
  }

  public LogicalBackup(InstantSource clock) {
    super(MysqlEngine.DESCRIPTOR, NAME, Wanted.class, clock);
  }

  @Override
  public String description() {
    return "Stores a consistent dump of all databases, or of one, in an object store.";
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    Optional<Part> part = Part.of(wanted.backupType(), wanted.database(), wanted.tables());
    BlankReplica.refuse(context);
    try (NewBackup backup =
        part.isPresent()
            ? begin(Part.METHOD, Part::folder, wanted.to(), context)
            : begin(wanted.to(), context)) {
      Facts facts = ServerBeside.ask(context, session -> facts(part, session));
      ProcessSpec dump = dump(part, facts, context.instance());
      IdleEvents idle = IdleEvents.now(context);
      String head =
          store(backup, new Feed(dump, ClientOptions.of(context), facts.bytes()), context);
      var position = new LinkedHashMap<>(facts.known());
      position.putAll(DumpHead.position(head));
      backup.publish(idle.with(position));
      return backup.result(
          "backup %s is complete%s%s"
              .formatted(
                  backup.place(),
                  told(", without views of what isn't there any more: ", facts.lost()),
                  told("; tables without transactions may be of a later moment: ", facts.loose())),
          position);
    }
  }

  private static String told(String what, List<String> names) {
    return names.isEmpty() ? "" : what + String.join(", ", names);
  }

  /** Returns how the dump begins. */
  private static String store(NewBackup backup, Feed feed, ActionContext context) {
    try (SessionDefaults defaults = SessionDefaults.forDump(context)) {
      return backup.put(
          DATA,
          feed,
          bytes -> {
            if (bytes > 0) {
              // It has begun its session, or it would say nothing.
              defaults.putBack();
            }
            context.progress(
                new ActionContext.Progress(bytes, Math.max(bytes, feed.estimate()), "dumps"));
          });
    }
  }

  /**
   * What the server is asked before.
   *
   * @param bytes what the tables take; a dump is about as large
   * @param known what is to be known of a part
   * @param lost views that can't be dumped
   * @param loose tables that may be of another moment than the rest
   */
  private record Facts(
      long bytes, Map<String, String> known, List<String> lost, List<String> loose) {}

  private static Facts facts(Optional<Part> part, MysqlSession session) throws SQLException {
    List<String> loose = LooseTables.of(part, session);
    if (part.isPresent()) {
      Map<String, String> known = part.get().facts(session);
      return new Facts(part.get().bytes(session), known, LostViews.of(part, session), loose);
    }
    return new Facts(
        session
            .row(
                "SELECT CAST(COALESCE(SUM(data_length), 0) AS UNSIGNED) AS bytes"
                    + " FROM information_schema.tables")
            .map(row -> Long.parseLong(row.get("bytes")))
            .orElse(0L),
        Map.of(),
        LostViews.of(part, session),
        loose);
  }

  /**
   * One transaction, so that writers are held up only while it begins (<a
   * href="https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html">manual, 6.5.4</a>); the position
   * is noted with it.
   */
  private static ProcessSpec dump(Optional<Part> part, Facts facts, Instance instance) {
    var command =
        new ArrayList<>(
            List.of(
                "mysqldump",
                "--defaults-file=/dev/stdin",
                "--single-transaction",
                "--quick",
                "--source-data=2",
                "--triggers",
                "--hex-blob",
                "--default-character-set=utf8mb4",
                "--max-allowed-packet=1G"));
    facts.lost().forEach(view -> command.add("--ignore-table=" + view));
    command.addAll(part.map(Part::arguments).orElse(ALL));
    return new ProcessSpec(command, Map.of(), instance.layout().data());
  }
}
