package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.OnlineUpgradeKillScenario;
import org.junit.jupiter.api.Tag;

@Tag("postgresql")
@Tag("postgresql-15")
@Tag("pgbouncer")
class PostgresOnlineUpgradeKillsIT extends OnlineUpgradeKillScenario {}
