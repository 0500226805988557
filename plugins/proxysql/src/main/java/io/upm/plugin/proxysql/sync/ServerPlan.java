package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.proxy.ProxyTarget;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.sync.ServerTable.Key;
import io.upm.plugin.proxysql.sync.ServerTable.Row;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans one proxy's {@code mysql_servers}. Pure.
 *
 * <p>Every MySQL server has a row in both hostgroups, and only its status changes, so users'
 * weights and limits survive. At most one row of the writer hostgroup is online. With none,
 * ProxySQL holds new statements.
 */
record ServerPlan(ProxysqlSyncSpec spec, FollowedTopology database, ServerTable table) {
  static final String ONLINE = "ONLINE";

  /** Gets no new statements, and finishes its transactions. */
  static final String DRAINING = "OFFLINE_SOFT";

  /** Has its connections closed. */
  static final String OFFLINE = "OFFLINE_HARD";

  private static final String OWNED = "upm:";

  /**
   * A proxy without an agent is never held, because nothing would end the hold if the runtime died.
   */
  RoutingChange change() {
    RoutingChange change = RoutingChange.decide(database, table.writes(writers()));
    return table.managed() || isLasting(change) ? change : RoutingChange.KEEP;
  }

  private static boolean isLasting(RoutingChange change) {
    return change == RoutingChange.ROUTE || change == RoutingChange.DISCONNECT;
  }

  /**
   * Returns why this proxy must be left alone: the writer hostgroup may belong to another database.
   */
  Optional<String> conflict() {
    boolean adopted =
        table.rows().values().stream().anyMatch(row -> row.comment().equals(comment()));
    Map<Key, Row> desired = desired();
    return table.rows().entrySet().stream()
        .filter(one ->
            !adopted
                && !desired.containsKey(one.getKey())
                && (one.getKey().hostgroup() == writers() || isOwned(one.getValue())))
        .findFirst()
        .map(one ->
            "Its hostgroup %s has %s, which is not a server of %s. If nothing else uses that hostgroup, run this in its admin interface: DELETE FROM mysql_servers WHERE hostgroup_id = %s OR comment LIKE 'upm%%'"
                .formatted(
                    one.getKey().hostgroup(),
                    one.getKey().host(),
                    spec.mysqlReplication(),
                    writers()));
  }

  /** Returns the statements that are due, or none. Rows go offline before others come online. */
  List<String> statements() {
    if (RoutingChange.awaitsPrimary(database, table.writes(writers()))
        && table.serving().stream().noneMatch(key -> key.hostgroup() == writers())) {
      return List.of();
    }
    Map<Key, Row> desired = desired();
    var statements = new ArrayList<String>();
    if (table.monitoredHostgroups().contains(writers())
        || table.monitoredHostgroups().contains(readers())) {
      // The monitor would make any server with read_only = 0 a writer, even a fenced one.
      ServerTable.MONITOR_TABLES.forEach(name ->
          statements.add(
              "DELETE FROM %1$s WHERE writer_hostgroup IN (%2$s, %3$s) OR reader_hostgroup IN (%2$s, %3$s)"
                  .formatted(name, writers(), readers())));
    }
    table
        .rows()
        .forEach((key, row) -> {
          if (!desired.containsKey(key) && isOwned(row)) {
            statements.add("DELETE FROM mysql_servers WHERE " + key.condition());
          } else if (key.hostgroup() == writers()) {
            desired.putIfAbsent(key, new Row(OFFLINE, row.tls(), row.comment()));
          }
        });
    desired.entrySet().stream()
        .filter(one -> !one.getValue().equals(table.rows().get(one.getKey())))
        .sorted(Comparator.comparing(one -> one.getValue().status().equals(ONLINE)))
        .forEach(one -> statements.add(upsert(one.getKey(), one.getValue())));
    boolean loaded =
        desired.entrySet().stream()
            .allMatch(one ->
                one.getValue().status().equals(ONLINE) == table.serving().contains(one.getKey()));
    boolean endsDrain = table.draining() && isLasting(change());
    if (statements.isEmpty() && loaded && !endsDrain) {
      return List.of();
    }
    if (endsDrain) {
      statements.addAll(AdminSql.endDrain());
    }
    statements.add(AdminSql.LOAD_SERVERS);
    if (isLasting(change())) {
      statements.add("SAVE MYSQL SERVERS TO DISK");
    }
    return statements;
  }

  private Map<Key, Row> desired() {
    var rows = new LinkedHashMap<Key, Row>();
    List<Endpoint> replicas = database.serving(NodeReport.Route.READONLY);
    boolean tls = spec.routing().tls();
    for (Endpoint server : database.endpoints()) {
      String asWriter = writerStatus(server);
      boolean reads = replicas.isEmpty() ? asWriter.equals(ONLINE) : replicas.contains(server);
      String resting =
          change() == RoutingChange.DISCONNECT || database.unreachable().contains(server.name())
              ? OFFLINE
              : DRAINING;
      rows.put(Key.of(writers(), server), new Row(asWriter, tls, comment()));
      rows.put(Key.of(readers(), server), new Row(reads ? ONLINE : resting, tls, comment()));
    }
    if (table.managed()) {
      var service =
          new Endpoint(
              "", spec.mysqlReplication() + "-readwrite", database.endpoints().getFirst().port());
      String asWriter = writerStatus(service);
      rows.put(Key.of(writers(), service), new Row(asWriter, tls, AdminSql.SERVICE_COMMENT));
      rows.put(
          Key.of(readers(), service),
          new Row(replicas.isEmpty() ? asWriter : OFFLINE, tls, AdminSql.SERVICE_COMMENT));
    }
    return rows;
  }

  private String writerStatus(Endpoint server) {
    Row row = table.rows().get(Key.of(writers(), server));
    String current = row == null ? OFFLINE : row.status();
    return switch (change()) {
      case KEEP -> current;
      case DRAIN, HOLD -> current.equals(ONLINE) ? DRAINING : current;
      case DISCONNECT -> database.endpoints().contains(server) ? OFFLINE : ONLINE;
      case ROUTE -> ProxyTarget.of(database).equals(Optional.of(server)) ? ONLINE : OFFLINE;
    };
  }

  private String upsert(Key key, Row row) {
    String values =
        "%s, %s, %s"
            .formatted(
                AdminSql.text(row.status()), row.tls() ? 1 : 0, AdminSql.text(row.comment()));
    return table.rows().containsKey(key)
        ? "UPDATE mysql_servers SET (status, use_ssl, comment) = (%s) WHERE %s"
            .formatted(values, key.condition())
        : "INSERT INTO mysql_servers (hostgroup_id, hostname, port, status, use_ssl, comment) VALUES (%s, %s, %s, %s)"
            .formatted(key.hostgroup(), AdminSql.text(key.host()), key.port(), values);
  }

  private static boolean isOwned(Row row) {
    return row.comment().startsWith(OWNED) || row.comment().equals(AdminSql.SERVICE_COMMENT);
  }

  private String comment() {
    return OWNED + spec.mysqlReplication();
  }

  private int writers() {
    return spec.routing().writerHostgroup();
  }

  private int readers() {
    return spec.routing().readerHostgroup();
  }
}
