package io.upm.acceptance.node;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("mysql")
class MysqlFirstWriteIT extends FirstWrite {
  MysqlFirstWriteIT() {
    super("mysql", sql("mysql>"));
  }

  @Override
  List<String> createOptions() {
    return List.of("--database", "shop");
  }
}
