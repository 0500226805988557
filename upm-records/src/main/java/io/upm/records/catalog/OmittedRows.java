package io.upm.records.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The non-durable tables whose rows a backup or a log archive lacks, as an action's result or a
 * manifest records them.
 *
 * @param names a list for users to read; empty in a manifest, which isn't encrypted
 */
public record OmittedRows(Kind kind, int tables, String names) {
  private static final String NAMES = "emptyTableNames";

  /** The kinds of such tables. */
  public enum Kind {
    UNLOGGED("unlogged-rows", "emptyUnloggedTables", "unlogged", "SET LOGGED"),
    MEMORY("memory-rows", "emptyMemoryTables", "MEMORY", "ENGINE = InnoDB");

    private final String word;
    private final String countKey;
    private final String adjective;
    private final String alteration;

    Kind(String word, String countKey, String adjective, String alteration) {
      this.word = word;
      this.countKey = countKey;
      this.adjective = adjective;
      this.alteration = alteration;
    }

    /** Returns the word with which a user accepts the loss. */
    public String word() {
      return word;
    }

    /** Returns the statement that makes such a table durable. */
    public String remedy() {
      return "ALTER TABLE … " + alteration;
    }
  }

  /** Returns empty if the values record no such table. */
  public static Optional<OmittedRows> from(Map<String, String> values) {
    return Stream.of(Kind.values())
        .filter(kind -> values.getOrDefault(kind.countKey, "").matches("[1-9]\\d{0,8}"))
        .findFirst()
        .map(kind ->
            new OmittedRows(
                kind,
                Integer.parseInt(values.getOrDefault(kind.countKey, "")),
                values.getOrDefault(NAMES, "").replaceAll("\\p{Cntrl}", "")));
  }

  /** Splits the comma-separated kinds that a user has written. */
  public static List<String> parseKinds(String text) {
    return Stream.of(text.split(",", -1))
        .map(String::strip)
        .filter(word -> !word.isEmpty())
        .toList();
  }

  public Map<String, String> manifestValues() {
    return tables == 0 ? Map.of() : Map.of(kind.countKey, Integer.toString(tables));
  }

  public Map<String, String> resultValues() {
    return tables == 0 ? Map.of() : Map.of(kind.countKey, Integer.toString(tables), NAMES, names);
  }

  /** Returns a phrase such as "the rows of 2 unlogged tables (a, b)". */
  public String describe() {
    return "the rows of %d %s table%s%s"
        .formatted(
            tables,
            kind.adjective,
            tables == 1 ? "" : "s",
            names.isEmpty() ? "" : " (" + names + ")");
  }
}
