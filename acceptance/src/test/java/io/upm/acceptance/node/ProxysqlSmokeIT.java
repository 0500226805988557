package io.upm.acceptance.node;

import org.junit.jupiter.api.Tag;

/** The smoke test of ProxySQL. */
@Tag("quick")
@Tag("side-by-side")
@Tag("proxysql")
@Tag("mysql")
@NeedsProxysql
class ProxysqlSmokeIT extends ProxySmoke {
  @Override
  ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PROXYSQL;
  }
}
