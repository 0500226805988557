package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.proxy.ProxyTarget;
import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.kit.proxy.WriteRouting;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where a unit's poolers connect. Targets are written as in PgBouncer's file, such as {@code
 * host=a,b port=5432}, and are empty while unknown. Pure.
 *
 * @param service the database's read-write Service
 */
record PoolerRouting(WriteRouting writes, String primary, String replicas, String service) {

  static PoolerRouting from(Map<String, String> values) {
    return new PoolerRouting(
        WriteRouting.valueOf(values.getOrDefault("writes", WriteRouting.HELD.name())),
        values.getOrDefault("primary", ""),
        values.getOrDefault("replicas", ""),
        values.getOrDefault("service", ""));
  }

  Map<String, String> toMap() {
    return Map.of(
        "writes", writes.name(), "primary", primary, "replicas", replicas, "service", service);
  }

  /** Returns the routing that follows this one for the database's observed roles. */
  PoolerRouting following(String topology, FollowedTopology database) {
    if (RoutingChange.awaitsPrimary(database, writes)) {
      return this;
    }
    String readers = targetOf(database.serving(NodeReport.Route.READONLY));
    String fallback = targetOf(topology + "-readwrite", database.endpoints().getFirst().port());
    return switch (RoutingChange.decide(database, writes)) {
      case KEEP -> new PoolerRouting(writes, primary, readers, fallback);
      case DRAIN, HOLD ->
          new PoolerRouting(WriteRouting.HELD, target(Pooler.READ_WRITE), readers, fallback);
      case DISCONNECT -> new PoolerRouting(WriteRouting.SERVICE, "", "", fallback);
      case ROUTE ->
          new PoolerRouting(
              WriteRouting.PRIMARY,
              targetOf(ProxyTarget.of(database).stream().toList()),
              readers,
              fallback);
    };
  }

  /** Whether it names no server of the database. */
  boolean isDisconnected() {
    return writes == WriteRouting.SERVICE && primary.isEmpty() && replicas.isEmpty();
  }

  PoolerRouting afterHoldTimeout() {
    return new PoolerRouting(WriteRouting.SERVICE, primary, replicas, service);
  }

  /** Without a replica, the primary serves the read-only pool too. */
  boolean usesPrimary(Pooler pooler) {
    return pooler == Pooler.READ_WRITE || replicas.isEmpty();
  }

  String target(Pooler pooler) {
    if (!usesPrimary(pooler)) {
      return replicas;
    }
    return writes == WriteRouting.SERVICE ? service : primary;
  }

  /** Returns the primary's unresolved address, while writes are routed to it. */
  Optional<InetSocketAddress> routedPrimary() {
    Matcher parts = Pattern.compile("host=(\\S+) port=(\\d+)").matcher(primary);
    return writes == WriteRouting.PRIMARY && parts.matches()
        ? Optional.of(
            InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  static String targetOf(String hosts, int port) {
    return "host=%s port=%s".formatted(hosts, port);
  }

  /** A host list has one port, so servers on other ports than the first are left out. */
  private static String targetOf(List<Endpoint> servers) {
    if (servers.isEmpty()) {
      return "";
    }
    int port = servers.getFirst().port();
    return targetOf(
        servers.stream()
            .filter(one -> one.port() == port)
            .map(Endpoint::host)
            .collect(Collectors.joining(",")),
        port);
  }
}
