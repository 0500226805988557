package io.upm.acceptance.node.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A model of some tables. Each change returns the SQL that does the same on a server. */
final class HistoryModel {
  static final List<String> NAMES = List.of("ta", "tb", "tc", "td");

  private static final int NEW_ROWS = 30;

  private final Random random;
  private final Map<String, Table> tables = new TreeMap<>();
  private int lastId;

  /**
   * An immutable table with the columns id, amount and, until it is dropped, note.
   *
   * @param amounts by id
   */
  record Table(Map<Integer, Integer> amounts, boolean hasNote) {
    Table with(UnaryOperator<Map<Integer, Integer>> change) {
      return new Table(change.apply(new TreeMap<>(amounts)), hasNote);
    }
  }

  /** Statements that belong together, and the tables that they damage. */
  record Damage(List<String> statements, List<String> tables) {}

  HistoryModel(Random random) {
    this.random = random;
  }

  Map<String, Table> state() {
    return Map.copyOf(tables);
  }

  void put(String name, Table table) {
    tables.put(name, table);
  }

  void clear() {
    tables.clear();
  }

  /** Creates the missing tables, and adds and changes a few rows of each. */
  List<String> write() {
    var statements = new ArrayList<String>();
    for (String name : NAMES) {
      if (!tables.containsKey(name)) {
        statements.add(create(name));
      }
      if (!tables.get(name).hasNote()) {
        statements.add("ALTER TABLE %s ADD note int DEFAULT 7".formatted(name));
        tables.put(name, new Table(tables.get(name).amounts(), /* hasNote= */ true));
      }
      statements.add(insert(name));
      int amount = random.nextInt(1000);
      statements.add("UPDATE %s SET amount = %d WHERE id = %d".formatted(name, amount, lastId));
      change(name, rows -> with(rows, Map.of(lastId, amount)));
    }
    return statements;
  }

  /** Loads an empty dump, one table after the other. */
  Damage reload() {
    var statements = new ArrayList<String>();
    for (String name : NAMES) {
      statements.add("DROP TABLE " + name);
      statements.add(create(name));
    }
    return new Damage(statements, NAMES);
  }

  /** Damages some tables, each in its own way. */
  Damage migrate() {
    var names = new ArrayList<>(NAMES);
    Collections.shuffle(names, random);
    List<String> hit = names.subList(0, 1 + random.nextInt(NAMES.size()));
    return new Damage(hit.stream().map(this::damage).toList(), hit);
  }

  private String damage(String name) {
    return switch (random.nextInt(5)) {
      case 0 -> {
        tables.remove(name);
        yield "DROP TABLE " + name;
      }
      case 1 -> {
        change(name, _ -> Map.of());
        yield "TRUNCATE " + name;
      }
      case 2 -> {
        tables.put(name, new Table(tables.get(name).amounts(), /* hasNote= */ false));
        yield "ALTER TABLE %s DROP COLUMN note".formatted(name);
      }
      case 3 -> {
        change(
            name,
            rows -> {
              rows.replaceAll((_, amount) -> amount + 1);
              return rows;
            });
        yield "UPDATE %s SET amount = amount + 1".formatted(name);
      }
      default -> {
        change(
            name,
            rows -> {
              rows.keySet().removeIf(id -> id % 10 != 0);
              return rows;
            });
        yield "DELETE FROM %s WHERE id %% 10 <> 0".formatted(name);
      }
    };
  }

  private String create(String name) {
    tables.put(name, new Table(Map.of(), /* hasNote= */ true));
    return "CREATE TABLE %s (id int PRIMARY KEY, amount int, note int DEFAULT 7)".formatted(name);
  }

  private String insert(String name) {
    int count = NEW_ROWS + random.nextInt(NEW_ROWS);
    var added = new TreeMap<Integer, Integer>();
    IntStream.range(0, count).forEach(_ -> added.put(++lastId, random.nextInt(1000)));
    change(name, rows -> with(rows, added));
    return added.entrySet().stream()
        .map(row -> "(%d, %d)".formatted(row.getKey(), row.getValue()))
        .collect(
            Collectors.joining(", ", "INSERT INTO %s (id, amount) VALUES ".formatted(name), ""));
  }

  private void change(String name, UnaryOperator<Map<Integer, Integer>> change) {
    tables.put(name, tables.get(name).with(change));
  }

  private static Map<Integer, Integer> with(
      Map<Integer, Integer> rows, Map<Integer, Integer> more) {
    rows.putAll(more);
    return rows;
  }
}
