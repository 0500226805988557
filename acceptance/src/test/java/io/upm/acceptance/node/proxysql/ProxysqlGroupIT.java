package io.upm.acceptance.node.proxysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.KeptClients;
import io.upm.acceptance.node.support.PodFaults;
import io.upm.acceptance.node.support.ProxiedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ProxySQL in front of a MySQL group, which changes its primary without an intent. */
@Tag("proxysql")
@Tag("mysql")
@Tag("side-by-side")
@NeedsProxysql
class ProxysqlGroupIT {
  @Test
  void followsTheGroupsPrimary() throws Exception {
    try (ProxiedSet set =
            ProxiedSet.create(
                ProxiedSet.Kind.PROXYSQL,
                "group",
                manifest ->
                    ProxiedSet.withProxyParameters(
                        manifest.replace("rpl_semi_sync", "group_replication"),
                        ProxiedSet.Kind.PROXYSQL.transactionPooling()));
        var clients = new KeptClients(set);
        var faults = new PodFaults("mysqld")) {
      set.switchOver();
      assertThat(clients.awaitWrites().errors()).isEmpty();
      set.awaitHealthy();
      String old = set.primary();
      faults.kill(set.cluster.pod(old).orElseThrow());
      set.cluster.await("a new primary", () -> !set.primary().equals(old));
      clients.awaitWrites();
      clients.verifyRows();
    }
  }
}
