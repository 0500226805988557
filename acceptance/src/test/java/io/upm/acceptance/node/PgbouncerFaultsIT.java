package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

/** Faults of the primary behind PgBouncer. */
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerFaultsIT extends ProxyFaults {
  @Override
  ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PGBOUNCER;
  }
}
