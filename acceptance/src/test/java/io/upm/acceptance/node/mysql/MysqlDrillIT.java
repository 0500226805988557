package io.upm.acceptance.node.mysql;

import org.junit.jupiter.api.Tag;
import io.upm.acceptance.node.support.DrillScenario;
@Tag("side-by-side")
@Tag("mysql")
class MysqlDrillIT extends DrillScenario {
  MysqlDrillIT() {
 super("mysql");
 }
}
