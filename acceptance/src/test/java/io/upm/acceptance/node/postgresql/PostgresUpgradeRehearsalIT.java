package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.RehearsalScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
@Tag("postgresql-15")
class PostgresUpgradeRehearsalIT extends RehearsalScenario {
  PostgresUpgradeRehearsalIT() {
    super(
        new Case(
            "postgresql",
            "15.18",
            "17.12",
            "CREATE TABLE hooks (handler regproc)",
            "hooks",
            "DROP TABLE hooks"));
  }
}
