package io.upm.acceptance.node.postgresql;

import org.junit.jupiter.api.Tag;
import io.upm.acceptance.node.support.DrillScenario;
@Tag("side-by-side")
@Tag("postgresql")
@Tag("pgbouncer")
class PostgresDrillIT extends DrillScenario {
  PostgresDrillIT() {
 super("postgresql");
 }
}
