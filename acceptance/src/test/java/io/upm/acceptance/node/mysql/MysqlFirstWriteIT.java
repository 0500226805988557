package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.FirstWrite;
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
  public List<String> createOptions() {
    return List.of("--database", "shop");
  }
}
