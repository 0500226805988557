package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The owner of each slot, merged from all servers' views. A server's own line takes precedence over
 * what others report about it. If several claim a slot, the highest config epoch wins, as in Redis.
 */
final class SlotOwnership {
  private final Map<String, Slots> slots = new HashMap<>();
  private final Slots unassigned;

  private SlotOwnership(Collection<ClusterPeer> peers) {
    Slots taken = Slots.NONE;
    Comparator<ClusterPeer> order =
        Comparator.comparingLong(ClusterPeer::epoch).reversed().thenComparing(ClusterPeer::id);
    for (ClusterPeer peer : peers.stream().sorted(order).toList()) {
      slots.put(peer.id(), peer.slots().minus(taken));
      taken = taken.plus(peer.slots());
    }
    unassigned = Slots.ALL.minus(taken);
  }

  static SlotOwnership of(List<ReachableServer> servers) {
    var peers = new HashMap<String, ClusterPeer>();
    servers.stream()
        .flatMap(server -> server.state().others().stream())
        .forEach(peer -> peers.merge(peer.id(), peer, (a, b) -> b.epoch() > a.epoch() ? b : a));
    servers.forEach(server -> peers.put(server.id(), server.state().self()));
    return new SlotOwnership(peers.values());
  }

  Slots of(String id) {
    return slots.getOrDefault(id, Slots.NONE);
  }

  Optional<String> owner(int slot) {
    return slots.entrySet().stream()
        .filter(entry -> entry.getValue().contains(slot))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The node IDs of the masters that own slots. */
  List<String> owners() {
    return slots.entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** The slots that no server, reachable or not, is known to own. */
  Slots unassigned() {
    return unassigned;
  }
}
