package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.CopiedSetScenario;
import org.junit.jupiter.api.Tag;

@Tag("hub")
@Tag("two-clusters")
@Tag("mysql")
class MysqlCopiedSetIT extends CopiedSetScenario {
  MysqlCopiedSetIT() {
    super("mysql");
  }
}
