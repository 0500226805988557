package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine.Subject;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.RecoveryParameters;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the temporary server has of the objects that a user has named.
 *
 * @param notes complete sentences about those that it lacks
 */
record FoundSubject(Subject subject, List<String> notes) {
  private static final String DATABASE = "recovery.database";
  private static final String SCHEMAS = "recovery.schemas";
  private static final String FIRST_SCHEMA = "recovery.schema";
  private static final String FIRST_TABLE = "recovery.table";
  private static final String OTHER_TABLES = "recovery.otherTables";
  private static final String NOTE = "recovery.note";
  private static final int MAX_LISTED_NAMES = 20;

  /**
   * Finds the exact names.
   *
   * @throws PluginException of kind USER if one is ambiguous, or is missing and may not be skipped
   */
  static FoundSubject find(
      RecoveryParameters parameters, RecoveryEngine engine, ActionContext context)
      throws SQLException {
    List<String> databases = engine.databases(context);
    String database =
        findOne(
                "Database " + parameters.database(),
                TableName.findDatabase(parameters.database(), databases))
            .orElseThrow(() -> missing("Database " + parameters.database(), databases));
    List<String> typedSchemas = Objects.requireNonNullElse(parameters.schemas(), List.of());
    List<String> typedTables =
        Stream.concat(
                Stream.ofNullable(parameters.table()),
                Stream.ofNullable(parameters.tables()).flatMap(List::stream))
            .toList();
    if (typedSchemas.isEmpty() && typedTables.isEmpty()) {
      return new FoundSubject(
          new Subject(parameters.id(), database, List.of(), List.of()), List.of());
    }
    List<String> allSchemas = engine.schemas(database, context);
    List<TableName> allTables = engine.tables(database, context);
    var search =
        new Search(database, Boolean.TRUE.equals(parameters.skipMissing()), new ArrayList<>());
    List<String> schemas =
        search.findEach(
            "Schema", typedSchemas, allSchemas, typed -> TableName.findDatabase(typed, allSchemas));
    Map<String, TableName> exact =
        allTables.stream()
            .collect(Collectors.toMap(TableName::toString, table -> table, (one, _) -> one));
    List<TableName> tables =
        search.findEach(
            "Table",
            typedTables,
            allTables,
            typed ->
                exact.containsKey(typed)
                    ? List.of(Objects.requireNonNull(exact.get(typed)))
                    : TableName.find(typed, database, allTables));
    if (schemas.isEmpty() && tables.isEmpty()) {
      throw missing(list(search.skipped()), allTables);
    }
    return new FoundSubject(
        new Subject(
            parameters.id(),
            database,
            schemas,
            Stream.concat(
                    tables.stream(),
                    allTables.stream().filter(table -> schemas.contains(table.schema())))
                .distinct()
                .toList()),
        search.skipped().isEmpty()
            ? List.of()
            : List.of(
                "These were not recovered, because they didn't exist yet under that name: %s. If you need one, recover it alone."
                    .formatted(list(search.skipped()))));
  }

  private record Search(String database, boolean skipsMissing, List<String> skipped) {
    <T> List<T> findEach(
        String kind, List<String> typed, List<T> existing, Function<String, List<T>> matches) {
      var found = new ArrayList<T>();
      for (String name : typed) {
        String described = "%s %s of database %s".formatted(kind, name, database);
        Optional<T> one = findOne(described, matches.apply(name));
        if (one.isEmpty() && !skipsMissing) {
          throw missing(described, existing);
        }
        one.ifPresentOrElse(found::add, () -> skipped.add(name));
      }
      return found.stream().distinct().toList();
    }
  }

  private static <T> Optional<T> findOne(String described, List<T> found) {
    if (found.size() > 1) {
      throw PluginException.user(
          "%s is ambiguous. Choose one of: %s.".formatted(described, list(found)));
    }
    return found.stream().findFirst();
  }

  private static PluginException missing(String described, List<?> existing) {
    return PluginException.user(
        "%s didn't exist at that time. Choose another time%s."
            .formatted(described, existing.isEmpty() ? "" : ", or one of: " + list(existing)));
  }

  private static String list(List<?> names) {
    int more = names.size() - MAX_LISTED_NAMES;
    return names.stream()
        .map(Object::toString)
        .sorted()
        .limit(MAX_LISTED_NAMES)
        .collect(Collectors.joining(", ", "", more > 0 ? " and %d more".formatted(more) : ""));
  }

  static FoundSubject fromPosition(String id, Map<String, String> position) {
    return new FoundSubject(
        new Subject(
            id,
            position.getOrDefault(DATABASE, ""),
            RecoveryCodec.decodeNames(position, SCHEMAS).stream().map(TableName::schema).toList(),
            Stream.concat(
                    Stream.ofNullable(position.get(FIRST_TABLE))
                        .map(name -> new TableName(position.getOrDefault(FIRST_SCHEMA, ""), name)),
                    RecoveryCodec.decodeNames(position, OTHER_TABLES).stream())
                .toList()),
        Stream.of(position.getOrDefault(NOTE, "")).filter(note -> !note.isEmpty()).toList());
  }

  /** Returns what the dump's manifest keeps for the load. A schema stands for its tables. */
  Map<String, String> asPosition() {
    List<TableName> tables =
        subject.tables().stream().filter(one -> !subject.schemas().contains(one.schema())).toList();
    var position =
        new HashMap<>(
            Map.of(
                DATABASE,
                subject.database(),
                SCHEMAS,
                RecoveryCodec.encodeNames(
                    subject.schemas().stream()
                        .map(name -> new TableName(name, /* name= */ ""))
                        .toList()),
                OTHER_TABLES,
                RecoveryCodec.encodeNames(tables.stream().skip(1).toList()),
                NOTE,
                String.join(" ", notes)));
    tables.stream()
        .findFirst()
        .ifPresent(first ->
            position.putAll(Map.of(FIRST_SCHEMA, first.schema(), FIRST_TABLE, first.name())));
    return position;
  }

  RecoveredData withNotes(RecoveredData data) {
    return data.withNotes(Stream.concat(notes.stream(), data.notes().stream()).toList());
  }
}
