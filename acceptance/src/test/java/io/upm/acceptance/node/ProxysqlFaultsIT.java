package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

/** Faults of the primary behind ProxySQL. */
@Tag("proxysql")
@Tag("mysql")
@NeedsProxysql
class ProxysqlFaultsIT extends ProxyFaults {
  @Override
  ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PROXYSQL;
  }
}
