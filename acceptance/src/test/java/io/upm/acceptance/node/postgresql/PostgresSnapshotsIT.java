package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.SnapshotScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("snapshots")
@Tag("postgresql")
class PostgresSnapshotsIT extends SnapshotScenario {
  PostgresSnapshotsIT() {
    super("postgresql");
  }
}
