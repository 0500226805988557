package io.upm.operations.activity;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.operations.plan.Redaction;
import io.upm.spi.activity.ActivityTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An agent's answer about its engine's activity, without passwords. This is the schema {@code
 * Activity}.
 *
 * @param problem why there are no tables; empty if there are
 */
public record ActivityView(String unit, List<TableView> tables, String problem) {
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /** A table in which each waiting row follows a row that blocks it. */
  public record TableView(String title, List<String> columns, List<RowView> rows, String note) {}

  /**
   * A row of the tree of who blocks whom.
   *
   * @param depth 0 for a row that waits for no other one
   * @param blocks the number of rows that wait for it, also indirectly
   */
  public record RowView(
      List<String> cells,
      List<String> blockedBy,
      int depth,
      int blocks,
      String session,
      List<String> actions) {}

  public static ActivityView of(String unit, JsonNode answer) {
    return new ActivityView(
        unit,
        answer
            .path("tables")
            .valueStream()
            .map(table -> asTree(JSON.convertValue(table, ActivityTable.class)))
            .toList(),
        answer.has("problem")
            ? "The activity of %s can't be read: %s"
                .formatted(unit, answer.path("problem").asText())
            : "");
  }

  /** The second pass finds deadlocks, and rows whose blocker isn't listed. */
  private static TableView asTree(ActivityTable table) {
    var remaining = new ArrayList<>(table.rows());
    var tree = new ArrayList<RowView>();
    Stream.concat(
            table.rows().stream()
                .filter(row -> row.blockedBy().isEmpty() && !waitingFor(row, table).isEmpty()),
            table.rows().stream())
        .forEach(root -> addWithWaiters(root, 0, table, remaining, tree));
    return new TableView(table.title(), table.columns(), tree, table.note());
  }

  private static void addWithWaiters(
      ActivityTable.Row row,
      int depth,
      ActivityTable table,
      List<ActivityTable.Row> remaining,
      List<RowView> tree) {
    if (remaining.remove(row)) {
      var below = new ArrayList<RowView>();
      waitingFor(row, table)
          .forEach(waiter -> addWithWaiters(waiter, depth + 1, table, remaining, below));
      // A waiter with several blockers is listed below the first of them.
      int blocks = Math.max(below.size(), waitingFor(row, table).size());
      tree.add(
          new RowView(
              row.cells().stream().map(new Redaction(List.of())::text).toList(),
              row.blockedBy(),
              depth,
              blocks,
              row.session(),
              row.actions()));
      tree.addAll(below);
    }
  }

  private static List<ActivityTable.Row> waitingFor(
      ActivityTable.Row blocker, ActivityTable table) {
    return table.rows().stream()
        .filter(row -> row.blockedBy().contains(blocker.cells().getFirst()))
        .toList();
  }
}
