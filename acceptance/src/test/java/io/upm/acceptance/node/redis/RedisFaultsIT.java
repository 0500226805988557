package io.upm.acceptance.node.redis;

import io.upm.acceptance.node.support.FailoverScenario;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.StagedFault;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;

/** Injects faults into replicated Redis. The benchmark can choose Sentinel or Cluster mode. */
@Tag("redis")
class RedisFaultsIT extends FailoverScenario {
  RedisFaultsIT() {
    super(Replicated.REDIS, EnumSet.of(StagedFault.SERVER_KILLED, StagedFault.NETWORK_CUT));
  }
}
