package io.upm.acceptance.node.zookeeper;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.ZookeeperLedger;
import io.upm.acceptance.node.support.ZookeeperLogin;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperGrowthIT extends GrowthScenario {
  ZookeeperGrowthIT() {
    super("zookeeper", "ensemble");
  }

  @Override
  public Ledger client(Cluster cluster, String host) {
    return new ZookeeperLedger(
        host, new ZookeeperLogin(connection(cluster, "username"), connection(cluster, "password")));
  }
}
