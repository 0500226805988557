package io.upm.records.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Data of one kind that a backup or a log archive lacks, as an action's result or a manifest
 * records them. Most are the rows of non-durable tables.
 *
 * @param count the number of tables or other objects
 * @param names a list for users to read; empty in a manifest, which isn't encrypted
 */
public record OmittedRows(Kind kind, int count, String names) {
  /** The parameter with which an action is told the kinds that it may leave out. */
  public static final String PARAMETER = "omit";

  /** The kinds of such data. */
  public enum Kind {
    UNLOGGED(
        "unlogged-rows",
        "emptyUnloggedTables",
        "emptyTableNames",
        "the rows of %d unlogged table",
        "run ALTER TABLE … SET LOGGED for each table"),
    MEMORY(
        "memory-rows",
        "emptyMemoryTables",
        "emptyTableNames",
        "the rows of %d MEMORY table",
        "run ALTER TABLE … ENGINE = InnoDB for each table"),
    INVALID_VIEWS(
        "invalid-views",
        "invalidViews",
        "invalidViewNames",
        "%d invalid view",
        "fix the definition of each view"),
    INVALID_PROGRAMS(
        "invalid-programs",
        "invalidPrograms",
        "invalidProgramNames",
        "%d unparsable stored program",
        "recreate each program");

    private final String word;
    private final String countKey;
    private final String namesKey;
    private final String phrase;
    private final String remedy;

    Kind(String word, String countKey, String namesKey, String phrase, String remedy) {
      this.word = word;
      this.countKey = countKey;
      this.namesKey = namesKey;
      this.phrase = phrase;
      this.remedy = remedy;
    }

    /** Returns the word with which a user accepts the loss. */
    public String word() {
      return word;
    }

    /** Returns what a user does so that the next backup has these data, as an imperative. */
    public String remedy() {
      return remedy;
    }
  }

  /** Returns the first kind that the values record. A log archive lacks only one. */
  public static Optional<OmittedRows> from(Map<String, String> values) {
    return allIn(values).stream().findFirst();
  }

  public static List<OmittedRows> allIn(Map<String, String> values) {
    return Stream.of(Kind.values())
        .filter(kind -> values.getOrDefault(kind.countKey, "").matches("[1-9]\\d{0,8}"))
        .map(kind ->
            new OmittedRows(
                kind,
                Integer.parseInt(values.getOrDefault(kind.countKey, "")),
                values.getOrDefault(kind.namesKey, "").replaceAll("\\p{Cntrl}", "")))
        .toList();
  }

  /** Splits the comma-separated kinds that a user has written. */
  public static List<String> parseKinds(String text) {
    return Stream.of(text.split(",", -1))
        .map(String::strip)
        .filter(word -> !word.isEmpty())
        .toList();
  }

  public Map<String, String> manifestValues() {
    return count == 0 ? Map.of() : Map.of(kind.countKey, Integer.toString(count));
  }

  public Map<String, String> resultValues() {
    return count == 0
        ? Map.of()
        : Map.of(kind.countKey, Integer.toString(count), kind.namesKey, names);
  }

  /** Returns a phrase such as "the rows of 2 unlogged tables (a, b)". */
  public String describe() {
    return kind.phrase.formatted(count)
        + (count == 1 ? "" : "s")
        + (names.isEmpty() ? "" : " (" + names + ")");
  }
}
