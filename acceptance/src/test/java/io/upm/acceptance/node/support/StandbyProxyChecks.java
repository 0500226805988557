package io.upm.acceptance.node.support;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the proxy of one side of a standby. Without ProxySQL, it skips MySQL's. */
record StandbyProxyChecks(StandbySite site) {
  private static final String PROXY = StandbySite.SET + "-proxy";

  /** Adds {@code spec.proxy}. PgBouncer needs it on both sides. */
  void declare() {
    if (!ports().isEmpty()) {
      site.cluster.edit("UnitSet", StandbySite.SET, spec -> spec.put("proxy", Map.of("units", 1)));
    }
  }

  /** For a standby, and for an old source after a switchover. */
  void awaitReads() {
    for (int port : ports()) {
      site.cluster.awaitReady(PROXY, 1);
      site.cluster.await(
          "the proxy's port %s leads to a read-only server".formatted(port),
          () -> isReadOnly(port).orElse(false));
    }
  }

  /** For a set that has taken over, or was detached. */
  void awaitWrites() {
    if (!ports().isEmpty()) {
      site.cluster.await(
          "the proxy leads to the primary", () -> !isReadOnly(ports().getFirst()).orElse(true));
    }
  }

  /** For a fenced set. */
  void awaitNoService() {
    if (!ports().isEmpty()) {
      String kind = isMysql() ? "ProxysqlSync" : "PgbouncerSync";
      site.cluster.await(
          "the proxy serves no clients",
          () ->
              String.valueOf(Cluster.at(site.cluster.find(kind, PROXY).orElseThrow(), "status"))
                      .contains("serve no clients")
                  && ports().stream().allMatch(port -> isReadOnly(port).isEmpty()));
    }
  }

  /** Returns empty if the query fails. */
  private Optional<Boolean> isReadOnly(int port) {
    String url =
        isMysql()
            ? "jdbc:mysql://%s:%s/?sslMode=REQUIRED&connectTimeout=5000&socketTimeout=5000"
            : "jdbc:postgresql://%s:%s/postgres?connectTimeout=5&socketTimeout=5";
    String query = isMysql() ? "SELECT @@super_read_only" : "SELECT pg_is_in_recovery()";
    try (Connection client =
            DriverManager.getConnection(
                url.formatted(site.address(PROXY + "-svc"), port),
                site.administrator(),
                site.password());
        var rows = client.createStatement().executeQuery(query)) {
      return Optional.of(rows.next() && rows.getBoolean(1));
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  private List<Integer> ports() {
    if (isMysql()) {
      return ProxiedSet.hasProxysql() ? List.of(6033) : List.of();
    }
    return List.of(6432, 6433);
  }

  private boolean isMysql() {
    return site.topologyKind().equals("MysqlReplication");
  }
}
