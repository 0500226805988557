package io.upm.cli.text;

import io.upm.cli.support.Printable;
import io.upm.operations.activity.ActivityView;
import io.upm.spi.activity.EngineActivity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Renders an engine's activity as text. */
public final class ActivityText {
  private static final int MAX_INDENT = 5;

  private ActivityText() {}

  public static String render(ActivityView view, String namespace, int width) {
    var lines = new ArrayList<String>();
    for (ActivityView.TableView table : view.tables()) {
      lines.add(
          Printable.line(
              "%s of %s:%s"
                  .formatted(table.title(), view.unit(), table.rows().isEmpty() ? " none" : "")));
      if (!table.rows().isEmpty()) {
        lines.addAll(rows(table, width));
      }
      if (!table.note().isEmpty()) {
        lines.add(Printable.line(table.note()));
      }
      table.rows().stream()
          .filter(row ->
              row.depth() == 0
                  && row.blocks() > 0
                  && row.actions().contains(EngineActivity.TERMINATE))
          .map(row ->
              "Session %s blocks others. To end it, run: upm run %s %s session=%s -n %s"
                  .formatted(
                      row.cells().getFirst(),
                      view.unit(),
                      EngineActivity.TERMINATE,
                      row.session(),
                      namespace))
          .map(Printable::line)
          .forEach(lines::add);
      lines.add("");
    }
    return String.join("\n", lines);
  }

  private static List<String> rows(ActivityView.TableView view, int width) {
    var table =
        new Table(
            IntStream.range(0, view.columns().size())
                .mapToObj(index ->
                    new Table.Column(
                        Printable.line(view.columns().get(index)).toUpperCase(Locale.ROOT),
                        /* truncatable= */ index > 0))
                .toArray(Table.Column[]::new));
    for (ActivityView.RowView row : view.rows()) {
      String[] cells =
          row.cells().stream()
              .map(cell -> Printable.line(cell.replaceAll("\\s+", " ")))
              .toArray(String[]::new);
      if (row.depth() > 0) {
        cells[0] = "  ".repeat(Math.min(row.depth(), MAX_INDENT) - 1) + "`- " + cells[0];
      }
      table.row(cells);
    }
    return table.lines(width);
  }
}
