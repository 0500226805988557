package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.RecoverySpaceScenario;
import org.junit.jupiter.api.Tag;

@Tag("postgresql")
class PostgresRecoverySpaceIT extends RecoverySpaceScenario {
  PostgresRecoverySpaceIT() {
    super("postgresql", "{store: s3}");
  }
}
