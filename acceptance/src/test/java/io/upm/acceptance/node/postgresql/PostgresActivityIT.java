package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.BlockingScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
class PostgresActivityIT extends BlockingScenario {
  PostgresActivityIT() {
    super("postgresql", "LOCK TABLE item");
  }
}
