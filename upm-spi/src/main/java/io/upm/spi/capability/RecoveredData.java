package io.upm.spi.capability;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a recovery has added to the primary.
 *
 * @param database the database that has the tables now
 * @param tables the 500 with the most rows, so that the result fits into a status. They have their
 *     present names, and partitions count towards their table
 * @param tableCount the number of all tables
 * @param rows the number of rows in all tables
 * @param notes complete sentences that name all that could not be restored, and why
 */
public record RecoveredData(
    String database, List<Table> tables, int tableCount, long rows, List<String> notes) {
  private static final int MAX_TABLES = 500;

  /** A recovered table, and the number of rows that were loaded. */
  public record Table(TableName name, long rows) {}

  public RecoveredData {
    Set<Table> largest =
        tables.stream()
            .sorted(Comparator.comparingLong(Table::rows).reversed())
            .limit(MAX_TABLES)
            .collect(Collectors.toSet());
    tables = tables.stream().filter(largest::contains).toList();
    notes = List.copyOf(notes);
  }

  /** Takes all tables, and counts them and their rows. */
  public RecoveredData(String database, List<Table> tables, List<String> notes) {
    this(database, tables, tables.size(), tables.stream().mapToLong(Table::rows).sum(), notes);
  }

  /** Returns the same data with other notes. */
  public RecoveredData withNotes(List<String> others) {
    return new RecoveredData(database, tables, tableCount, rows, others);
  }
}
