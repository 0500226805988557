package io.upm.acceptance.node.proxysql;

import io.upm.acceptance.node.support.ProxiedSet;
import io.upm.acceptance.node.support.ProxyFaults;
import org.junit.jupiter.api.Tag;

/** Faults of the primary behind ProxySQL. */
@Tag("proxysql")
@Tag("mysql")
@NeedsProxysql
class ProxysqlFaultsIT extends ProxyFaults {
  @Override
  public ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PROXYSQL;
  }
}
