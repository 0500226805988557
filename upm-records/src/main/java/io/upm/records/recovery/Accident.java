package io.upm.records.recovery;

import java.time.Instant;

/**
 * A committed drop or truncation of one object. A statement with several tables has one for each.
 *
 * @param time when it was committed
 * @param database empty if its name is unknown
 * @param table {@link TableName#NONE} for a database, and if the table's name is unknown
 * @param transaction the transaction's id, as the engine shows it
 * @param target the restore's parameter {@code until} that stops just before the accident
 */
public record Accident(
    Instant time, Kind kind, String database, TableName table, String transaction, String target) {

  /** The kind of statement. */
  public enum Kind {
    DROP_TABLE,
    TRUNCATE,
    DROP_DATABASE;

    /** Returns its first words in SQL. */
    public String statement() {
      return name().replace('_', ' ');
    }
  }

  /** Whether the archive has the object's name. */
  public boolean hasName() {
    return !database.isEmpty() && (kind == Kind.DROP_DATABASE || !table.equals(TableName.NONE));
  }
}
