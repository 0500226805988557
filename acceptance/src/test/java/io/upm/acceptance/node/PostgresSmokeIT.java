package io.upm.acceptance.node;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** Runs the smoke test on PostgreSQL with synchronous replication. */
@Tag("quick")
@Tag("side-by-side")
@Tag("postgresql")
class PostgresSmokeIT extends SmokeScenario {
  PostgresSmokeIT() {
    super("postgresql", "orders", "PostgresReplication");
  }

  @Override
  String manifest() throws IOException {
    return example("postgresql.yaml");
  }

  @Override
  Ledger client(Cluster cluster) {
    return new ReplicatedSet(cluster, setName, Replicated.POSTGRESQL).ledger();
  }
}
