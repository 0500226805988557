package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.RecoverySpaceScenario;
import org.junit.jupiter.api.Tag;

/** Its set has scheduled log backups, as those from before 0.3.0 do. */
@Tag("mysql")
class MysqlRecoverySpaceIT extends RecoverySpaceScenario {
  MysqlRecoverySpaceIT() {
    super("mysql", "{store: s3, logSchedule: '0 0 1 1 *'}");
  }
}
