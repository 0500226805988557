package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PostgresLedger;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
class PostgresGrowthIT extends GrowthScenario {
  PostgresGrowthIT() {
    super("postgresql", "rpl_sync");
  }

  @Override
  public Ledger client(Cluster cluster, String host) {
    return new PostgresLedger(host, connection(cluster, "password"));
  }
}
