package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.proxy.WriteRouting;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What decides the routing of one proxy.
 *
 * @param managed whether it has an agent, which can end a hold
 * @param rows the table {@code mysql_servers}
 * @param serving the servers that get new statements at runtime, or that ProxySQL has only shunned
 * @param monitoredHostgroups hostgroups whose servers ProxySQL's own monitor moves
 * @param draining whether the drain rule is active
 */
record ServerTable(
    boolean managed,
    Map<Key, Row> rows,
    Set<Key> serving,
    Set<Integer> monitoredHostgroups,
    boolean draining) {
  static final List<String> MONITOR_TABLES =
      List.of("mysql_replication_hostgroups", "mysql_group_replication_hostgroups");

  record Key(int hostgroup, String host, int port) {
    static Key of(int hostgroup, Endpoint server) {
      return new Key(hostgroup, server.host(), server.port());
    }

    static Key of(Map<String, String> row) {
      return new Key(
          Integer.parseInt(row.getOrDefault("hostgroup", "")),
          row.getOrDefault("srv_host", ""),
          Integer.parseInt(row.getOrDefault("srv_port", "")));
    }

    String condition() {
      return "hostgroup_id = %s AND hostname = %s AND port = %s"
          .formatted(hostgroup, AdminSql.text(host), port);
    }
  }

  record Row(String status, boolean tls, String comment) {}

  static ServerTable read(Node proxy, WireSession admin) throws SQLException {
    Set<Key> serving =
        admin
            .run(
                "SELECT hostgroup, srv_host, srv_port FROM stats_mysql_connection_pool WHERE status NOT LIKE 'OFFLINE%'")
            .stream()
            .map(Key::of)
            .collect(Collectors.toSet());
    return read(proxy, admin, serving);
  }

  /** Omits the slowest query. No server then appears to serve, so a route is always loaded. */
  static ServerTable readForRoute(Node proxy, WireSession admin) throws SQLException {
    return read(proxy, admin, Set.of());
  }

  private static ServerTable read(Node proxy, WireSession admin, Set<Key> serving)
      throws SQLException {
    var rows = new LinkedHashMap<Key, Row>();
    for (Map<String, String> row :
        admin.run(
            "SELECT hostgroup_id AS hostgroup, hostname AS srv_host, port AS srv_port, upper(status) AS status, use_ssl, comment FROM mysql_servers ORDER BY 1, 2, 3")) {
      rows.put(
          Key.of(row),
          new Row(
              row.getOrDefault("status", ""),
              "1".equals(row.get("use_ssl")),
              row.getOrDefault("comment", "")));
    }
    Set<Integer> monitored =
        admin
            .run(
                MONITOR_TABLES.stream()
                    .map("SELECT writer_hostgroup, reader_hostgroup FROM %s"::formatted)
                    .collect(Collectors.joining(" UNION ")))
            .stream()
            .flatMap(row -> row.values().stream())
            .map(Integer::valueOf)
            .collect(Collectors.toSet());
    return new ServerTable(
        proxy.managed(),
        rows,
        serving,
        monitored,
        admin
            .value("SELECT active FROM mysql_query_rules WHERE rule_id = " + AdminSql.DRAIN_RULE)
            .equals("1"));
  }

  WriteRouting writes(int writerHostgroup) {
    List<Row> online =
        rows.entrySet().stream()
            .filter(one -> one.getKey().hostgroup() == writerHostgroup)
            .map(Map.Entry::getValue)
            .filter(row -> row.status().equals(ServerPlan.ONLINE))
            .toList();
    if (online.isEmpty()) {
      return WriteRouting.HELD;
    }
    return online.getFirst().comment().equals(AdminSql.SERVICE_COMMENT)
        ? WriteRouting.SERVICE
        : WriteRouting.PRIMARY;
  }
}
