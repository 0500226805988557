package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.CopiedSetScenario;
import org.junit.jupiter.api.Tag;

@Tag("hub")
@Tag("two-clusters")
@Tag("postgresql")
class PostgresCopiedSetIT extends CopiedSetScenario {
  PostgresCopiedSetIT() {
    super("postgresql");
  }
}
