package io.upm.acceptance.node;

import java.util.EnumSet;
import org.junit.jupiter.api.Tag;

/** Injects faults into MySQL with semi-synchronous replication. */
@Tag("mysql")
class MysqlFaultsIT extends FailoverScenario {
  MysqlFaultsIT() {
    super(
        Replicated.MYSQL,
        EnumSet.of(
            StagedFault.POD_KILLED,
            StagedFault.SERVER_FROZEN,
            StagedFault.NETWORK_CUT_ONE_WAY,
            StagedFault.RUNTIME_KILLED_IN_FAILOVER,
            StagedFault.SOURCE_AND_REPLICA_CUT));
  }
}
