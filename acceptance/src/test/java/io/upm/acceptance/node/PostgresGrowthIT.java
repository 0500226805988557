package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
class PostgresGrowthIT extends GrowthScenario {
  PostgresGrowthIT() {
    super("postgresql", "rpl_sync");
  }

  @Override
  Ledger client(Cluster cluster, String host) {
    return new PostgresLedger(host, connection(cluster, "password"));
  }
}
