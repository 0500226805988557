package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.SnapshotRehearsalScenario;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("snapshots")
@Tag("postgresql")
@Tag("postgresql-15")
class SnapshotRehearsalIT extends SnapshotRehearsalScenario {}
