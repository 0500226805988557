package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What to recover, and as of when. {@code upm recover} chooses the backup and the target. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "self.unitSet == oldSelf.unitSet && self.database == oldSelf.database && self.store == oldSelf.store"
            + " && has(self.table) == has(oldSelf.table) && (!has(self.table) || self.table == oldSelf.table)"
            + " && has(self.tables) == has(oldSelf.tables) && (!has(self.tables) || self.tables == oldSelf.tables)"
            + " && has(self.schemas) == has(oldSelf.schemas) && (!has(self.schemas) || self.schemas == oldSelf.schemas)"
            + " && has(self.skipMissing) == has(oldSelf.skipMissing) && (!has(self.skipMissing) || self.skipMissing == oldSelf.skipMissing)"
            + " && has(self.backup) == has(oldSelf.backup) && (!has(self.backup) || self.backup == oldSelf.backup)"
            + " && has(self.source) == has(oldSelf.source) && (!has(self.source) || self.source == oldSelf.source)"
            + " && has(self.history) == has(oldSelf.history) && (!has(self.history) || self.history == oldSelf.history)"
            + " && has(self.version) == has(oldSelf.version) && (!has(self.version) || self.version == oldSelf.version)",
    message = "only spec.until and spec.inspect can be changed: create another Recovery")
@ValidationRule(
    value = "has(self.backup) != has(self.source)",
    message = "set exactly one of spec.backup and spec.source")
public record RecoverySpec(
    @Required
        @Size(min = 1, max = 63)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        @JsonPropertyDescription(
            "UnitSet in the same namespace that gets the data. It needs spec.backup.")
        String unitSet,
    @Required
        @Size(min = 1, max = 256)
        @JsonPropertyDescription(
            "Name of the database, or of what the engine has instead, such as a topic.")
        String database,
    @Size(min = 1, max = 512)
        @JsonPropertyDescription(
            "Name of the table, optionally with its schema. By default the whole database is recovered.")
        @Nullable String table,
    @Size(max = MAX_NAMES)
        @JsonPropertyDescription("Instead of table: the names of several.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> tables,
    @Size(max = MAX_NAMES)
        @JsonPropertyDescription(
            "Schemas to recover with their tables, views, sequences, functions and types.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> schemas,
    @JsonPropertyDescription(
            "Skips the tables and schemas that didn't exist at the target, and names them in the result.")
        @Nullable Boolean skipMissing,
    @Required
        @Size(min = 1, max = 256)
        @JsonPropertyDescription(
            "Target of the point-in-time recovery: a time with its zone, or a position in the engine's log.")
        String until,
    @Required
        @Size(min = 1, max = 253)
        @JsonPropertyDescription("BackupStore of the set. It also holds the temporary dump.")
        String store,
    @Size(min = 1, max = 63)
        @Pattern("^[a-z0-9][-a-z0-9.]*$")
        @JsonPropertyDescription("Backup in the same namespace that ended before the target.")
        @Nullable String backup,
    @Size(min = 1, max = 1024)
        @JsonPropertyDescription("Instead of backup: the location of one in the set's BackupStore.")
        @Nullable String source,
    @Size(min = 1, max = 1024)
        @JsonPropertyDescription(
            "The set's own backup folder, if another set took the backup before a switchover.")
        @Nullable String history,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription("Engine version of the backup. Defaults to the set's version.")
        @Nullable String version,
    @JsonPropertyDescription(
            "Waits in the phase Inspecting after the restore, so that you can query the temporary set."
                + " Then a later spec.until moves it forward, and false loads the data.")
        @Nullable Boolean inspect,
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Snapshot between the backup and the target, from which the temporary set starts if it can.")
        @Nullable String snapshot) {

  public static final int MAX_NAMES = 1000;

  private static final int MAX_SHOWN_NAMES = 5;

  public RecoverySpec {
    tables = Lists.copy(tables);
    schemas = Lists.copy(schemas);
  }

  /** Returns the same recovery, which waits for its user after the restore. */
  public RecoverySpec withInspect() {
    return new RecoverySpec(
        unitSet,
        database,
        table,
        tables,
        schemas,
        skipMissing,
        until,
        store,
        backup,
        source,
        history,
        version,
        /* inspect= */ true,
        /* snapshot= */ null);
  }

  /** Whether the user has yet to release the load. */
  public boolean holdsLoad() {
    return Boolean.TRUE.equals(inspect);
  }

  /** Returns the names in both fields for tables. */
  public List<String> allTables() {
    return Stream.concat(Stream.ofNullable(table), tables.stream()).toList();
  }

  /** Names what is recovered, for the middle of a message. */
  public String subject() {
    return subject("database");
  }

  /** Likewise, with the engine's word for a database. */
  public String subject(String databaseTerm) {
    String parts =
        Stream.of(describe("schema", schemas), describe("table", allTables()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" and "));
    return (parts.isEmpty() ? "" : parts + " of ") + databaseTerm + " " + database;
  }

  private static String describe(String kind, List<String> names) {
    if (names.size() > MAX_SHOWN_NAMES) {
      return "%d %ss".formatted(names.size(), kind);
    }
    return names.isEmpty() ? "" : kind + (names.size() > 1 ? "s " : " ") + String.join(", ", names);
  }
}
