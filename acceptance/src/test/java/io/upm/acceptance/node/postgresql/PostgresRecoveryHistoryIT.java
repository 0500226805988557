package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.RecoveryHistoryScenario;
import org.junit.jupiter.api.Tag;

@Tag("postgresql")
class PostgresRecoveryHistoryIT extends RecoveryHistoryScenario {
  PostgresRecoveryHistoryIT() {
    super("postgresql");
  }
}
