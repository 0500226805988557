package io.upm.records.recovery;

import java.util.List;

/**
 * What a recovery has added to the primary.
 *
 * @param database the database that has the tables now
 * @param tables under the names that they have now; partitions count towards their table
 * @param notes complete sentences that name all that could not be restored, and why
 */
public record RecoveredData(String database, List<Table> tables, List<String> notes) {
  /** A recovered table, and the number of rows that were loaded. */
  public record Table(TableName name, long rows) {}

  public RecoveredData {
    tables = List.copyOf(tables);
    notes = List.copyOf(notes);
  }
}
