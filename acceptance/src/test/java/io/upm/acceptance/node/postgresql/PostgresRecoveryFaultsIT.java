package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.RecoveryFaultScenario;
import org.junit.jupiter.api.Tag;

@Tag("postgresql")
class PostgresRecoveryFaultsIT extends RecoveryFaultScenario {
  PostgresRecoveryFaultsIT() {
    super("postgresql");
  }
}
