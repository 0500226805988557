package io.upm.acceptance.node.zookeeper;

import io.upm.acceptance.node.support.FailoverScenario;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.StagedFault;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;

/** Injects faults into a ZooKeeper ensemble. */
@Tag("zookeeper")
@Lengthy
class ZookeeperFaultsIT extends FailoverScenario {
  ZookeeperFaultsIT() {
    super(Replicated.ZOOKEEPER, EnumSet.of(StagedFault.LEADER_RESTARTED));
  }
}
