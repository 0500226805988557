package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.SnapshotScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("snapshots")
@Tag("mysql")
class MysqlSnapshotsIT extends SnapshotScenario {
  MysqlSnapshotsIT() {
    super("mysql");
  }
}
