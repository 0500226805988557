package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.MysqlLedger;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlGrowthIT extends GrowthScenario {
  MysqlGrowthIT() {
    super("mysql", "rpl_semi_sync");
  }

  @Override
  public Ledger client(Cluster cluster, String host) {
    return new MysqlLedger(
        DatabaseClient.at(host)
            .as(connection(cluster, "username"), connection(cluster, "password")));
  }
}
