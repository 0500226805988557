package io.upm.operations.activity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.spi.activity.ActivityTable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActivityViewTest {
  @Test
  void putsEachWaiterBelowItsBlockerAndEndsAtADeadlock() {
    var table =
        new ActivityTable(
            "Sessions",
            List.of("ID"),
            List.of(
                row("idle"), row("c", "b"), row("b", "a"), row("a"), row("x", "y"), row("y", "x")),
            "");

    assertThat(
            ActivityView.of("db-0", new JsonMapper().valueToTree(Map.of("tables", List.of(table))))
                .tables()
                .getFirst()
                .rows())
        .map(row -> " ".repeat(row.depth()) + row.cells().getFirst() + row.blocks())
        .containsExactly("a2", " b1", "  c0", "idle0", "x1", " y1");
  }

  private static ActivityTable.Row row(String id, String... blockers) {
    return new ActivityTable.Row(List.of(id), List.of(blockers), id, List.of());
  }
}
