package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.CloneScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("snapshots")
@Tag("mysql")
class MysqlClonesIT extends CloneScenario {
  MysqlClonesIT() {
    super("mysql");
  }
}
