package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

/** Injects faults into MySQL with semi-synchronous replication. */
@Tag("mysql")
class MysqlFaultsIT extends FailoverScenario {
  MysqlFaultsIT() {
    super(Replicated.MYSQL, SYNCHRONOUS_REPLICATION_FAULTS);
  }
}
