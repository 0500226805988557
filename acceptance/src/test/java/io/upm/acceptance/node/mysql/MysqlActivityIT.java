package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.BlockingScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlActivityIT extends BlockingScenario {
  MysqlActivityIT() {
    super("mysql", "LOCK TABLES item WRITE");
  }
}
