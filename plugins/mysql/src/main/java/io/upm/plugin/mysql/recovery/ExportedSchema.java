package io.upm.plugin.mysql.recovery;

import io.upm.plugin.mysql.dump.StoredProgram;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a recovery's dump has besides the rows. It is stored with one line for each item, whose
 * fields are URL-encoded and separated by spaces.
 *
 * @param collation the database's default
 * @param keys the foreign keys from and to the tables
 * @param programs the stored programs and views, with triggers in their firing order
 * @param notes what the dump lacks
 */
record ExportedSchema(
    String collation,
    List<Table> tables,
    List<MysqlForeignKey> keys,
    List<Program> programs,
    List<String> privileges,
    List<String> notes) {
  /** No identifier has this character. */
  private static final String COLUMN_SEPARATOR = "\0";

  /**
   * @param stagedName the name that the table has until it is published
   * @param definition its CREATE statement, with one character for each byte
   */
  record Table(String name, String stagedName, String definition, long rows) {}

  /**
   * @param table a trigger's table; empty for the other kinds
   */
  record Program(String kind, String name, String table, StoredProgram.Definition definition) {
    @Override
    public String toString() {
      return kind.toLowerCase(Locale.ROOT) + " " + name;
    }
  }

  Optional<Table> table(String name) {
    return tables.stream().filter(table -> table.name().equals(name)).findFirst();
  }

  List<Program> programsOf(String... kinds) {
    return programs.stream().filter(program -> List.of(kinds).contains(program.kind())).toList();
  }

  List<String> encode() {
    var lines = new ArrayList<>(List.of(line("collation", collation)));
    tables.forEach(table ->
        lines.add(
            line(
                "table",
                table.name(),
                table.stagedName(),
                table.definition(),
                Long.toString(table.rows()))));
    keys.forEach(key ->
        lines.add(
            line("key", key.name(), encodeEnd(key.child()), encodeEnd(key.parent()), key.rules())));
    for (Program program : programs) {
      StoredProgram.Definition definition = program.definition();
      lines.add(
          line(
              "program",
              program.kind(),
              program.name(),
              program.table(),
              definition.text(),
              definition.charset(),
              definition.settings(),
              definition.databaseCollation()));
    }
    privileges.forEach(privilege -> lines.add(line("privilege", privilege)));
    notes.forEach(note -> lines.add(line("note", note)));
    return lines;
  }

  static ExportedSchema decode(List<String> lines) {
    return new ExportedSchema(
        items(lines, "collation", Iterator::next).getFirst(),
        items(
            lines,
            "table",
            in -> new Table(in.next(), in.next(), in.next(), Long.parseLong(in.next()))),
        items(
            lines,
            "key",
            in ->
                new MysqlForeignKey(
                    in.next(), decodeEnd(in.next()), decodeEnd(in.next()), in.next())),
        items(
            lines,
            "program",
            in ->
                new Program(
                    in.next(),
                    in.next(),
                    in.next(),
                    new StoredProgram.Definition(in.next(), in.next(), in.next(), in.next()))),
        items(lines, "privilege", Iterator::next),
        items(lines, "note", Iterator::next));
  }

  private static String encodeEnd(MysqlForeignKey.End end) {
    return String.join(
        COLUMN_SEPARATOR,
        end.database(),
        end.table(),
        String.join(COLUMN_SEPARATOR, end.columns()));
  }

  private static MysqlForeignKey.End decodeEnd(String field) {
    List<String> names = List.of(field.split(COLUMN_SEPARATOR, -1));
    return new MysqlForeignKey.End(names.get(0), names.get(1), names.subList(2, names.size()));
  }

  private static String line(String... fields) {
    return Stream.of(fields)
        .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
        .collect(Collectors.joining(" "));
  }

  private static <T> List<T> items(
      List<String> lines, String type, Function<Iterator<String>, T> reader) {
    return lines.stream()
        .filter(line -> line.startsWith(type + " "))
        .map(line ->
            Stream.of(line.split(" ", -1))
                .skip(1)
                .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                .iterator())
        .map(reader)
        .toList();
  }
}
