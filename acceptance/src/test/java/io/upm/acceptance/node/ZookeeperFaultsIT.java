package io.upm.acceptance.node;

import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Injects faults into a ZooKeeper ensemble, for the benchmark only. */
@Tag("zookeeper")
@EnabledIfSystemProperty(
    named = "upm.failover.engine",
    matches = "ZOOKEEPER",
    disabledReason = "a benchmark: bench/failover/run starts it")
class ZookeeperFaultsIT extends FailoverScenario {
  ZookeeperFaultsIT() {
    super(Replicated.ZOOKEEPER, EnumSet.of(StagedFault.LEADER_RESTARTED));
  }
}
