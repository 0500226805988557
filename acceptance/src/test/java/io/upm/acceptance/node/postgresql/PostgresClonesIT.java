package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.CloneScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("snapshots")
@Tag("postgresql")
class PostgresClonesIT extends CloneScenario {
  PostgresClonesIT() {
    super("postgresql");
  }
}
