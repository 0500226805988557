package io.upm.records.recovery;

import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the records of a recovery to and from the string values of action results and manifests.
 * A list has one line for each item, whose fields are separated by tabs. Readers ignore further
 * fields, and skip lines that they can't read.
 */
public final class RecoveryCodec {
  private static final String ACCIDENTS = "accidents";
  private static final String INCOMPLETE = "incomplete";
  private static final String NOTES = "notes";
  private static final String DATABASE = "database";
  private static final String TABLES = "tables";
  private static final String TOTALS = "totals";
  private static final String DUMP = "dump";
  private static final String REFUSAL = "refusal";
  private static final String DIRECT = "direct";

  private RecoveryCodec() {}

  public static Map<String, String> encode(AccidentList list) {
    var values =
        new HashMap<>(
            Map.of(
                ACCIDENTS,
                lines(
                    list.accidents(),
                    one ->
                        List.of(
                            one.time().toString(),
                            one.kind().name(),
                            one.database(),
                            one.table().schema(),
                            one.table().name(),
                            one.transaction(),
                            one.target(),
                            one.detail(),
                            Long.toString(one.rows()))),
                NOTES,
                lines(list.notes(), List::of)));
    if (list.incomplete()) {
      values.put(INCOMPLETE, "true");
    }
    return values;
  }

  public static Map<String, String> encode(RecoveredData data) {
    return Map.of(
        DATABASE,
        data.database(),
        TABLES,
        lines(
            data.tables(),
            one -> List.of(one.name().schema(), one.name().name(), Long.toString(one.rows()))),
        TOTALS,
        line(List.of(Integer.toString(data.tableCount()), Long.toString(data.rows()))),
        NOTES,
        lines(data.notes(), List::of));
  }

  public static Map<String, String> encode(ExportedDump dump) {
    return Map.of(
        DUMP, line(List.of(dump.location(), dump.digest(), Long.toString(dump.diskBytes()))));
  }

  /** Encodes names. That of a schema has no table. */
  public static String encodeNames(List<TableName> names) {
    return lines(names, one -> List.of(one.schema(), one.name()));
  }

  public static List<TableName> decodeNames(Map<String, String> values, String key) {
    return items(values, key, fields -> new TableName(fields.get(0), fields.get(1)));
  }

  /** Returns the result of a step that has changed nothing, and that a retry would not help. */
  public static Map<String, String> encodeRefusal(String message) {
    return Map.of(REFUSAL, message);
  }

  /** Returns the result of a check by an engine that needs no temporary set. */
  public static Map<String, String> encodeDirect() {
    return Map.of(DIRECT, "true");
  }

  public static boolean isDirect(Map<String, String> values) {
    return values.containsKey(DIRECT);
  }

  public static Optional<String> decodeRefusal(Map<String, String> values) {
    return Optional.ofNullable(values.get(REFUSAL));
  }

  public static AccidentList decodeAccidents(Map<String, String> values) {
    return new AccidentList(
        items(
            values,
            ACCIDENTS,
            fields ->
                new Accident(
                    Instant.parse(fields.get(0)),
                    Accident.Kind.valueOf(fields.get(1)),
                    fields.get(2),
                    new TableName(fields.get(3), fields.get(4)),
                    fields.get(5),
                    fields.get(6),
                    // The journals of 0.4.0 end here.
                    fields.size() > 7 ? fields.get(7) : "",
                    fields.size() > 8 ? Long.parseLong(fields.get(8)) : 0)),
        items(values, NOTES, List::getFirst),
        values.containsKey(INCOMPLETE));
  }

  public static RecoveredData decodeRecovered(Map<String, String> values) {
    String database = values.getOrDefault(DATABASE, "");
    List<RecoveredData.Table> tables =
        items(
            values,
            TABLES,
            fields ->
                new RecoveredData.Table(
                    new TableName(fields.get(0), fields.get(1)), Long.parseLong(fields.get(2))));
    List<String> notes = items(values, NOTES, List::getFirst);
    return items(
            values,
            TOTALS,
            fields ->
                new RecoveredData(
                    database,
                    tables,
                    Integer.parseInt(fields.get(0)),
                    Long.parseLong(fields.get(1)),
                    notes))
        .stream()
        .findFirst()
        // A plugin of 0.4.0 lists all tables instead.
        .orElseGet(() -> new RecoveredData(database, tables, notes));
  }

  public static Optional<ExportedDump> decodeDump(Map<String, String> values) {
    return items(
            values,
            DUMP,
            fields -> new ExportedDump(fields.get(0), fields.get(1), Long.parseLong(fields.get(2))))
        .stream()
        .findFirst();
  }

  private static <T> String lines(List<T> items, Function<T, List<String>> fields) {
    return items.stream().map(fields).map(RecoveryCodec::line).collect(Collectors.joining("\n"));
  }

  private static String line(List<String> fields) {
    return fields.stream()
        .map(field ->
            field
                .replace("%", "%25")
                .replace("+", "%2B")
                .replace("\t", "%09")
                .replace("\n", "%0A")
                .replace("\r", "%0D"))
        .collect(Collectors.joining("\t"));
  }

  private static <T> List<T> items(
      Map<String, String> values, String key, Function<List<String>, T> reader) {
    return values
        .getOrDefault(key, "")
        .lines()
        .flatMap(line -> item(line, reader).stream())
        .toList();
  }

  private static <T> Optional<T> item(String line, Function<List<String>, T> reader) {
    try {
      return Optional.of(
          reader.apply(
              Stream.of(line.split("\t", -1))
                  .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                  .toList()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
