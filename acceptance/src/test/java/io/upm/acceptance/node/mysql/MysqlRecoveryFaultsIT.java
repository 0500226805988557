package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.RecoveryFaultScenario;
import org.junit.jupiter.api.Tag;

@Tag("mysql")
class MysqlRecoveryFaultsIT extends RecoveryFaultScenario {
  MysqlRecoveryFaultsIT() {
    super("mysql");
  }
}
