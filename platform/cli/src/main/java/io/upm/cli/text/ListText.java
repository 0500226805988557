package io.upm.cli.text;

import io.upm.cli.text.Table.Column;
import io.upm.operations.status.ListRow;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the table of {@code upm get}. */
public final class ListText {
  private ListText() {}

  /**
   * @param namespaces whether to show the namespace column
   * @param width the maximum line length
   */
  public static String render(List<ListRow> rows, boolean namespaces, int width) {
    var table = new Table(namespaces ? WITH_NAMESPACE : WITHOUT_NAMESPACE);
    for (ListRow row : rows) {
      table.row(cells(row, namespaces));
    }
    return table.lines(width).stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static String[] cells(ListRow row, boolean namespaces) {
    return namespaces
        ? new String[] {
          row.namespace(),
          row.kind(),
          row.name(),
          row.ready(),
          StatusText.role(row.role()),
          row.details(),
          row.age(),
          row.message()
        }
        : new String[] {
          row.kind(),
          row.name(),
          row.ready(),
          StatusText.role(row.role()),
          row.details(),
          row.age(),
          row.message()
        };
  }

  private static final Column[] WITHOUT_NAMESPACE = {
    Column.of("KIND"),
    Column.of("NAME"),
    Column.of("READY"),
    Column.of("ROLE"),
    Column.flexible("DETAILS"),
    Column.of("AGE"),
    Column.flexible("MESSAGE")
  };

  private static final Column[] WITH_NAMESPACE = {
    Column.of("NAMESPACE"),
    Column.of("KIND"),
    Column.of("NAME"),
    Column.of("READY"),
    Column.of("ROLE"),
    Column.flexible("DETAILS"),
    Column.of("AGE"),
    Column.flexible("MESSAGE")
  };
}
