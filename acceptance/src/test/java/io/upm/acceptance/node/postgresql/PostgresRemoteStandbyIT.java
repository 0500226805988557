package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.StandbyScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
class PostgresRemoteStandbyIT extends StandbyScenario {
  PostgresRemoteStandbyIT() {
    super("postgresql");
  }
}
