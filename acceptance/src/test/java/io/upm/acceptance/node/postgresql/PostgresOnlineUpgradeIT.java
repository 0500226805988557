package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.OnlineUpgradeScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
@Tag("postgresql-15")
@Tag("pgbouncer")
class PostgresOnlineUpgradeIT extends OnlineUpgradeScenario {}
