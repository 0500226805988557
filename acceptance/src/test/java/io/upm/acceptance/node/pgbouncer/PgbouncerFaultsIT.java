package io.upm.acceptance.node.pgbouncer;

import io.upm.acceptance.node.support.ProxiedSet;
import io.upm.acceptance.node.support.ProxyFaults;
import org.junit.jupiter.api.Tag;

/** Faults of the primary behind PgBouncer. */
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerFaultsIT extends ProxyFaults {
  @Override
  public ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PGBOUNCER;
  }
}
