package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.docs.NamedMetrics;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The smoke test of a proxy: one field creates it, with safe defaults, and it follows a switchover.
 */
public abstract class ProxySmoke {
  public abstract ProxiedSet.Kind kind();

  @Test
  public void keepsSessionsApartAndFollowsASwitchover() throws Exception {
    try (ProxiedSet set =
            ProxiedSet.create(
                kind(),
                "smoke",
                manifest ->
                    manifest
                        .replace("units: 3", "units: 2")
                        .replace("proxy: {", "proxy: {units: 1, "));
        var clients = new KeptClients(set)) {
      assertThat(set.tool.status(set.name, "--wait", "1m").expect(0).out())
          .contains(set.name + "-1", set.proxy + "-0", set.proxy + "-svc");
      assertSessionsAreSeparate(set);
      assertLoginsNeedTls(set);
      String before = set.primary();
      set.switchOver();
      KeptClients.Noticed noticed = clients.awaitWrites();
      assertThat(noticed.mostFailedStatementsOfOneClient()).as("%s", noticed).isOne();
      assertThat(noticed.refusedLogins()).isEmpty();
      assertThat(set.primary()).isNotEqualTo(before);
      clients.verifyRows();
      assertThat(set.metrics(set.proxy + "-0"))
          .contains(
              NamedMetrics.named().stream()
                  .filter(name -> name.startsWith(kind().engine))
                  .toList());
    }
  }

  private static void assertSessionsAreSeparate(ProxiedSet set) throws SQLException {
    boolean isMysql = set.kind == ProxiedSet.Kind.PROXYSQL;
    String change = isMysql ? "SELECT LAST_INSERT_ID(77)" : "SET app.tenant = '77'";
    String show =
        isMysql ? "SELECT 0 + LAST_INSERT_ID()" : "SELECT current_setting('app.tenant', true)";
    try (Connection first = set.connect();
        Connection second = set.connect()) {
      ProxiedSet.run(first, change);

      assertThat(ProxiedSet.run(second, show)).isNotEqualTo("77");
      assertThat(ProxiedSet.run(first, show)).isEqualTo("77");
    }
    try (Connection next = set.connect()) {
      assertThat(ProxiedSet.run(next, show)).isNotEqualTo("77");
    }
  }

  /** Each driver ignores the other's option. */
  private static void assertLoginsNeedTls(ProxiedSet set) {
    String plain = "&sslmode=disable&sslMode=DISABLED&allowPublicKeyRetrieval=true";
    Map.of(set.address(), set.kind.port, set.cluster.podAddress(set.primary()), set.kind.directPort)
        .forEach((host, port) ->
            assertThatThrownBy(
                    () -> set.connect(host, port, ProxiedSet.USER, ProxiedSet.PASSWORD, plain))
                .hasMessageFindingMatch("SSL (is )?required|no encryption|insecure transport"));
  }
}
