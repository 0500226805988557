package io.upm.acceptance.node.zookeeper;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.SmokeScenario;
import io.upm.acceptance.node.support.ZookeeperLedger;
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
  public String manifest() throws IOException {
    return example("zookeeper.yaml");
  }

  @Override
  public Ledger client(Cluster cluster) {
    return new ZookeeperLedger(DatabaseClient.addressOf(cluster, setName + "-readwrite", 2181));
  }
}
