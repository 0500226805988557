package io.upm.spi.capability;

import java.time.Instant;
import java.util.List;

/**
 * What a committed transaction has destroyed of one object. A statement with several tables has one
 * for each. A named restore point is listed in the same form.
 *
 * @param time when it was committed
 * @param database empty if its name is unknown, and for a restore point
 * @param table {@link TableName#NONE} for a database or a restore point, and if the table's name is
 *     unknown; for a schema, it has only that
 * @param transaction the transaction's id, as the engine shows it
 * @param target the restore's parameter {@code until} that stops just before the accident
 * @param detail the name of the column, the partitions or the restore point; for a dropped
 *     database, the engine's own name of the statement, if it has one; otherwise empty
 * @param rows the rows that were updated or deleted, or an estimate of those that were dropped; 0
 *     if that is unknown
 */
public record Accident(
    Instant time,
    Kind kind,
    String database,
    TableName table,
    String transaction,
    String target,
    String detail,
    long rows) {

  /** Updating or deleting fewer rows is no accident, even if the table has no others. */
  public static final int MIN_CHANGED_ROWS = 10;

  /** The kind of statement. */
  public enum Kind {
    DROP_TABLE,
    TRUNCATE,
    DROP_DATABASE,
    DROP_SCHEMA,
    DROP_COLUMN,
    DROP_PARTITION,
    /**
     * The drop of an index, a constraint, a default, a trigger or a view. It loses no rows, so it
     * is listed only as the start of an accident, and names no table.
     */
    DROP_DEFINITION,
    /** A change of a column's type, which may have rounded or cut its values. */
    ALTER_COLUMN,
    /** Of at least half of a table's rows. */
    UPDATE,
    /** Of at least half of a table's rows. */
    DELETE,
    RESTORE_POINT;

    /** Returns its first words in SQL. */
    public String statement() {
      return name().replace('_', ' ');
    }

    /** Whether its object is a table. */
    public boolean hitsTable() {
      return this != DROP_DEFINITION
          && this != DROP_DATABASE
          && this != DROP_SCHEMA
          && this != RESTORE_POINT;
    }

    /** Whether it changes rows one by one, as applications also do all the time. */
    public boolean changesRows() {
      return this == UPDATE || this == DELETE;
    }
  }

  /** Creates one without a detail and a row count. */
  public Accident(
      Instant time,
      Kind kind,
      String database,
      TableName table,
      String transaction,
      String target) {
    this(time, kind, database, table, transaction, target, /* detail= */ "", /* rows= */ 0);
  }

  /** Creates a restore point, which belongs to the whole server. */
  public static Accident restorePoint(
      Instant time, String name, String transaction, String target) {
    return new Accident(
        time,
        Kind.RESTORE_POINT,
        /* database= */ "",
        TableName.NONE,
        transaction,
        target,
        name,
        /* rows= */ 0);
  }

  /** Returns the first words of its statement, as the engine has them. */
  public String statement() {
    return kind == Kind.DROP_DATABASE && !detail.isEmpty() ? detail : kind.statement();
  }

  /** Two scans of one log may differ in their counts, but not in the rest. */
  public Accident withoutRows() {
    return new Accident(time, kind, database, table, transaction, target, detail, /* rows= */ 0);
  }

  /** Returns a key that is equal for the same statement on the same object. */
  public List<Object> statementKey() {
    return List.of(kind, database, table, detail);
  }

  /** Whether the archive has the object's name. */
  public boolean hasName() {
    return kind == Kind.RESTORE_POINT
        || (!database.isEmpty()
            && (kind == Kind.DROP_DATABASE
                || kind == Kind.DROP_DEFINITION
                || !table.equals(TableName.NONE)));
  }

  /** Whether a user's text names its transaction, its target, or the restore point that it is. */
  public boolean isNamedBy(String typed) {
    String id = typed.replaceAll("[\\s'\"]", "");
    return id.equalsIgnoreCase(transaction)
        || id.equalsIgnoreCase(target)
        || (kind == Kind.RESTORE_POINT && typed.strip().equalsIgnoreCase(detail));
  }

  /** Returns the name of its object within the database. It is not meant for SQL. */
  public String objectName() {
    return switch (kind) {
      case DROP_DATABASE -> database;
      case DROP_SCHEMA -> table.schema();
      case RESTORE_POINT -> detail;
      case DROP_DEFINITION -> "(indexes, constraints or views)";
      default -> detail.isEmpty() ? table.toString() : "%s (%s)".formatted(table, detail);
    };
  }
}
