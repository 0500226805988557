package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.RecoveryHistoryScenario;
import org.junit.jupiter.api.Tag;

@Tag("mysql")
class MysqlRecoveryHistoryIT extends RecoveryHistoryScenario {
  MysqlRecoveryHistoryIT() {
    super("mysql");
  }
}
