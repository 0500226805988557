package io.upm.acceptance.node;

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
