package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperGrowthIT extends GrowthScenario {
  ZookeeperGrowthIT() {
    super("zookeeper", "ensemble");
  }

  @Override
  Ledger client(Cluster cluster, String host) {
    return new ZookeeperLedger(host);
  }
}
