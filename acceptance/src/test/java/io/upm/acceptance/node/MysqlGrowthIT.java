package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlGrowthIT extends GrowthScenario {
  MysqlGrowthIT() {
    super("mysql", "rpl_semi_sync");
  }

  @Override
  Ledger client(Cluster cluster, String host) {
    return new MysqlLedger(
        DatabaseClient.at(host)
            .as(connection(cluster, "username"), connection(cluster, "password")));
  }
}
