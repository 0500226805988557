package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.StandbyScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlRemoteStandbyIT extends StandbyScenario {
  MysqlRemoteStandbyIT() {
    super("mysql");
  }
}
