package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.DrillScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlDrillIT extends DrillScenario {
  MysqlDrillIT() {
    super("mysql");
  }
}
