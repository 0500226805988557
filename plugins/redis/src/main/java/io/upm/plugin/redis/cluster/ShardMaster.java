package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A master that owns slots, as it reports itself.
 *
 * @param slots their ranges, as in {@code nodes.conf}
 */
public record ShardMaster(String host, String id, String slots) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Returns the masters among a set's units.
   *
   * @throws PluginException of kind TRANSIENT unless each slot has exactly one reachable owner, and
   *     none is being migrated
   */
  public static List<ShardMaster> findAll(Instance instance, RedisLogin login) {
    var masters = new ArrayList<ShardMaster>();
    Slots covered = Slots.NONE;
    int claimed = 0;
    for (Peer peer : instance.peers()) {
      for (ClusterPeer self :
          readNodes(peer, login.verifyingPeers(instance)).stream()
              .filter(ClusterPeer::isMyself)
              .toList()) {
        if (!self.migrating().isEmpty() || !self.importing().isEmpty()) {
          throw PluginException.retryable(
              "Unit %s is migrating slots. Take the backup when that has ended."
                  .formatted(peer.unit()),
              null);
        }
        if (!self.slots().isEmpty()) {
          masters.add(
              new ShardMaster(peer.host(), self.id(), self.slots().toString().replace(',', ' ')));
          covered = covered.plus(self.slots());
          claimed += self.slots().count();
        }
      }
    }
    if (covered.count() != Slots.COUNT || claimed != Slots.COUNT) {
      throw PluginException.retryable(
          "The reachable masters claim %d slots instead of %d. Take the backup when the cluster is ready."
              .formatted(claimed, Slots.COUNT),
          null);
    }
    return masters;
  }

  /** Whether the set's other units already run a cluster in which this node ID has no slots. */
  public static boolean isSuperseded(String id, Instance instance, RedisLogin login) {
    return instance.peers().stream()
        .map(peer ->
            readNodes(peer, login.verifyingPeers(instance)).stream()
                .filter(node -> node.connected() && !node.id().equals(id))
                .mapToInt(node -> node.slots().count())
                .sum())
        .anyMatch(slots -> slots == Slots.COUNT);
  }

  /** An unreachable unit knows no nodes. */
  private static List<ClusterPeer> readNodes(Peer peer, RedisLogin login) {
    return ClusterPeer.parseAll(readNodesText(peer, login));
  }

  static String readNodesText(Peer peer, RedisLogin login) {
    try (RedisSession session = RedisSession.open(login.at(peer.host(), login.port()), TIMEOUT)) {
      return session.call("CLUSTER", "NODES");
    } catch (RedisFailure e) {
      return "";
    }
  }
}
