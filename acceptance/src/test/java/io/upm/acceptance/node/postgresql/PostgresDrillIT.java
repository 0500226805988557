package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.DrillScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
@Tag("pgbouncer")
class PostgresDrillIT extends DrillScenario {
  PostgresDrillIT() {
    super("postgresql");
  }
}
