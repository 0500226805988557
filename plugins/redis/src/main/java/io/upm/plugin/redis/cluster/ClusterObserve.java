package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.replication.HungServer;
import io.upm.plugin.redis.replication.RedisLogins;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the state of all servers in parallel. */
final class ClusterObserve {
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /**
   * The timeout for connecting and for each reply. It is shorter than the overall timeout, so that
   * the cause of a failure can be reported.
   */
  static final Duration REPLY_TIMEOUT = Duration.ofMillis(1500);

  private ClusterObserve() {}

  static ClusterObservation observe(Nodes nodes, BlockedSlots blockedSlots) {
    Credential credential = nodes.credential(RedisLogins.MANAGEMENT);
    Map<String, Reading<ClusterMemberState>> servers =
        nodes.readAll(TIMEOUT, node -> read(node, credential));
    List<String> ids =
        servers.values().stream()
            .flatMap(reading -> reading.value().map(ClusterMemberState::id).stream())
            .toList();
    return new ClusterObservation(
        nodes.now(),
        servers,
        blockedSlots.of(ids, nodes.now()),
        namesWhere(nodes, HungServer::canBeKilled),
        namesWhere(nodes, node -> node.fact(Health.DATA_LOSS_ACCEPTED).isPresent()));
  }

  private static Set<String> namesWhere(Nodes nodes, Predicate<Node> condition) {
    return nodes.all().stream().filter(condition).map(Node::name).collect(Collectors.toSet());
  }

  static ClusterMemberState read(Node node, Credential credential) throws RedisFailure {
    try (RedisSession session = RedisLogins.clusterSession(node, credential, REPLY_TIMEOUT)) {
      return state(session);
    }
  }

  static ClusterMemberState state(RedisSession session) throws RedisFailure {
    return ClusterMemberState.of(
        session.info(),
        session.call("CLUSTER", "NODES"),
        session.call("CLUSTER", "INFO"),
        session.call("CLIENT", "INFO"),
        clusterSettings(session));
  }

  /** Servers that UPM doesn't run may forbid CONFIG GET. */
  private static Map<String, String> clusterSettings(RedisSession session) throws RedisFailure {
    try {
      return session.pairs("CONFIG", "GET", "cluster-*");
    } catch (RedisFailure e) {
      if (e.kind() == RedisFailure.Kind.REFUSED) {
        return Map.of();
      }
      throw e;
    }
  }
}
