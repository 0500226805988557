package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Injects faults into PostgreSQL with synchronous replication, for the benchmark only. */
@Tag("postgresql")
@EnabledIfSystemProperty(
    named = "upm.failover.engine",
    matches = "POSTGRESQL",
    disabledReason = "a benchmark: bench/failover/run starts it")
class PostgresFaultsIT extends FailoverScenario {
  PostgresFaultsIT() {
    super(Replicated.POSTGRESQL, StagedFault.allFor(Replicated.POSTGRESQL));
  }
}
