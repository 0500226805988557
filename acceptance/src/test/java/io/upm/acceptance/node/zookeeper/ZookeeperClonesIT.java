package io.upm.acceptance.node.zookeeper;

import io.upm.acceptance.node.support.BucketCloneScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.ZookeeperLedger;
import io.upm.acceptance.node.support.ZookeeperLogin;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("zookeeper")
class ZookeeperClonesIT extends BucketCloneScenario {
  ZookeeperClonesIT() {
    super("zookeeper");
  }

  @Override
  protected Ledger ledger(String set) {
    return new ZookeeperLedger(
        cluster.podAddress(set + "-0"),
        new ZookeeperLogin(secret(set, "username"), secret(set, "password")));
  }
}
