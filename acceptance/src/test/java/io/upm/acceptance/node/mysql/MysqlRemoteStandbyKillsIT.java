package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.StandbyKillScenario;
import org.junit.jupiter.api.Tag;

@Tag("mysql")
class MysqlRemoteStandbyKillsIT extends StandbyKillScenario {
  MysqlRemoteStandbyKillsIT() {
    super("mysql");
  }
}
