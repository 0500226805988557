package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.StandbyKillScenario;
import org.junit.jupiter.api.Tag;

@Tag("postgresql")
class PostgresRemoteStandbyKillsIT extends StandbyKillScenario {
  PostgresRemoteStandbyKillsIT() {
    super("postgresql");
  }
}
