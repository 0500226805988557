package io.upm.acceptance.node;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** Runs the smoke test on a ZooKeeper ensemble, whose leader is killed. */
@Tag("quick")
@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperSmokeIT extends SmokeScenario {
  ZookeeperSmokeIT() {
    super("zookeeper", "locks", "ZookeeperEnsemble");
  }

  @Override
  String manifest() throws IOException {
    return example("zookeeper.yaml");
  }

  @Override
  Ledger client(Cluster cluster) {
    return new ZookeeperLedger(DatabaseClient.addressOf(cluster, setName + "-readwrite", 2181));
  }
}
