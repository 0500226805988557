package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.FailoverScenario;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.StagedFault;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;

/**
 * Injects faults into PostgreSQL with synchronous replication. The gate injects only the partition.
 */
@Tag("postgresql")
class PostgresFaultsIT extends FailoverScenario {
  PostgresFaultsIT() {
    super(
        Replicated.POSTGRESQL,
        Boolean.getBoolean("upm.failover.partitionOnly")
            ? EnumSet.of(StagedFault.NETWORK_CUT_ONE_WAY)
            : SYNCHRONOUS_REPLICATION_FAULTS);
  }
}
