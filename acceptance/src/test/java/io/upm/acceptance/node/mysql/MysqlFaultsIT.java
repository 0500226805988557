package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.FailoverScenario;
import io.upm.acceptance.node.support.Replicated;
import org.junit.jupiter.api.Tag;

/** Injects faults into MySQL with semi-synchronous replication. */
@Tag("mysql")
class MysqlFaultsIT extends FailoverScenario {
  MysqlFaultsIT() {
    super(Replicated.MYSQL, SYNCHRONOUS_REPLICATION_FAULTS);
  }
}
