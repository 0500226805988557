package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

/** The smoke test of PgBouncer. */
@Tag("quick")
@Tag("side-by-side")
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerSmokeIT extends ProxySmoke {
  @Override
  ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PGBOUNCER;
  }
}
