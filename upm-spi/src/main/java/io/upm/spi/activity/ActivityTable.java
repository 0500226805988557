package io.upm.spi.activity;

import java.util.List;

/**
 * A table of sessions, statements or the like. Rows and cells beyond the limits are cut.
 *
 * @param rows the most important first
 * @param note what the table lacks, and how to get it; may be empty
 */
public record ActivityTable(String title, List<String> columns, List<Row> rows, String note) {
  public static final int MAX_ROWS = 200;
  public static final int MAX_CELL_LENGTH = 1000;

  public ActivityTable {
    columns = List.copyOf(columns);
    for (Row row : rows) {
      if (row.cells().size() != columns.size()) {
        throw new IllegalArgumentException(
            "each row of %s needs %d cells".formatted(title, columns.size()));
      }
    }
    if (rows.size() > MAX_ROWS) {
      note = "Only the first %d rows are shown. %s".formatted(MAX_ROWS, note).strip();
    }
    rows = rows.stream().limit(MAX_ROWS).toList();
  }

  /**
   * One row.
   *
   * @param cells a text for each column; the first one names the row
   * @param blockedBy the first cells of the rows that it waits for
   * @param session identifies it for its actions. A later session must never get the same value,
   *     because an approval may take days
   * @param actions those of {@link EngineActivity#SESSION_ACTIONS} that are possible now
   */
  public record Row(
      List<String> cells, List<String> blockedBy, String session, List<String> actions) {
    public Row {
      cells =
          cells.stream()
              .map(cell ->
                  cell.length() > MAX_CELL_LENGTH
                      ? cell.substring(0, MAX_CELL_LENGTH - 1) + "…"
                      : cell)
              .toList();
      blockedBy = List.copyOf(blockedBy);
      actions = List.copyOf(actions);
    }

    /** Returns a row that is not a session. */
    public static Row of(List<String> cells) {
      return new Row(cells, List.of(), "", List.of());
    }
  }
}
