package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisLogin;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The slots of a shard that was lost with all its copies, while other shards still run. A restored
 * unit claims its slots as a new node with a higher config epoch, as a promoted replica does.
 *
 * @param slots their ranges, as in {@code nodes.conf}
 * @param nodesFile the lines of the restored unit's {@code nodes.conf}
 */
public record LostSlots(String slots, List<String> nodesFile) {
  /** Returns empty if the shard isn't lost, or if another of its units is to be restored. */
  public static Optional<LostSlots> find(Instance instance, RedisLogin login) {
    var replies = new HashMap<Integer, String>();
    for (Peer peer : instance.peers()) {
      String reply = ShardMaster.readNodesText(peer, login.verifyingPeers(instance));
      if (!reply.isEmpty()) {
        replies.put(peer.ordinal(), reply);
      }
    }
    return find(instance.identity().ordinal(), instance.peers(), replies);
  }

  /**
   * @param replies the running units' replies to {@code CLUSTER NODES}, by ordinal
   */
  static Optional<LostSlots> find(int own, List<Peer> units, Map<Integer, String> replies) {
    Set<Integer> copies = ClusterLayout.shardPeers(own, units.size());
    Map<Integer, ClusterPeer> running = new HashMap<>();
    replies.forEach((ordinal, reply) ->
        ClusterPeer.parseAll(reply).stream()
            .filter(ClusterPeer::isMyself)
            .forEach(self -> running.put(ordinal, self)));
    boolean isFirstInLine =
        copies.stream()
            .allMatch(copy -> running.containsKey(copy) ? isEmpty(running.get(copy)) : copy > own);
    Optional<String> view =
        running.entrySet().stream()
            .filter(unit -> !isEmpty(unit.getValue()))
            .map(Map.Entry::getKey)
            .min(Comparator.naturalOrder())
            .map(replies::get);
    if (!isFirstInLine || view.isEmpty()) {
      return Optional.empty();
    }
    Set<String> ids = running.values().stream().map(ClusterPeer::id).collect(Collectors.toSet());
    List<ClusterPeer> nodes = ClusterPeer.parseAll(view.get());
    List<ClusterPeer> missing =
        nodes.stream().filter(node -> !node.slots().isEmpty() && !ids.contains(node.id())).toList();
    return missing.stream()
        .filter(master -> {
          String host = announcedHost(view.get(), master);
          // An external address names no unit. A master that was never seen has no name at all.
          return units.stream()
              .filter(unit -> unit.host().equals(host))
              .findFirst()
              .map(unit -> unit.ordinal() == own || copies.contains(unit.ordinal()))
              .orElse(!host.isEmpty() && missing.size() == 1);
        })
        .findFirst()
        .map(master -> replacing(master, nodes));
  }

  private static boolean isEmpty(ClusterPeer server) {
    return server.master().isEmpty() && server.slots().isEmpty();
  }

  private static String announcedHost(String view, ClusterPeer node) {
    return view.lines()
        .filter(line -> line.startsWith(node.id()))
        .map(line -> (line.split(" ", 3)[1] + ",").split(",", -1)[1])
        .findFirst()
        .orElse("");
  }

  private static LostSlots replacing(ClusterPeer lost, List<ClusterPeer> nodes) {
    long epoch = nodes.stream().mapToLong(ClusterPeer::epoch).max().orElseThrow() + 1;
    String id = (UUID.randomUUID() + "" + UUID.randomUUID()).replace("-", "").substring(0, 40);
    var lines = new ArrayList<String>();
    lines.add("%s :0@0 myself,master - 0 0 %d connected %s".formatted(id, epoch, ranges(lost)));
    for (ClusterPeer node : nodes) {
      if (!node.equals(lost) && !node.slots().isEmpty()) {
        lines.add(
            "%s %s:%d@%d master - 0 0 %d connected %s"
                .formatted(
                    node.id(),
                    node.at().host(),
                    node.at().port(),
                    node.at().bus(),
                    node.epoch(),
                    ranges(node)));
      }
    }
    lines.add("vars currentEpoch %d lastVoteEpoch 0".formatted(epoch));
    return new LostSlots(ranges(lost), lines);
  }

  private static String ranges(ClusterPeer master) {
    return master.slots().toString().replace(',', ' ');
  }
}
