package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import io.upm.plugin.redis.cluster.RedisClusterSpec.ShardMember;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The servers that have joined the cluster, and the state of each shard in the spec.
 *
 * @param servers the reachable ones
 * @param table the owner of each slot
 * @param masters the node ID of each shard's current or designated master, by shard name; a shard
 *     without one is missing
 */
record ClusterView(
    ClusterSituation situation,
    List<ReachableServer> servers,
    SlotOwnership table,
    Map<String, String> masters) {

  static ClusterView of(ClusterSituation situation, ClusterGroup group) {
    // A server that the others have forgotten still reports its old view.
    List<ReachableServer> servers =
        situation.where(one -> group.servers().contains(one) && !situation.hasLeft(one.member()));
    SlotOwnership table = SlotOwnership.of(servers);
    var masters = new LinkedHashMap<String, String>();
    situation
        .spec()
        .members()
        .forEach((shard, members) ->
            shardMaster(situation, servers, table, members)
                .ifPresent(id -> masters.put(shard, id)));
    return new ClusterView(situation, servers, table, masters);
  }

  /** The member with the most slots or, in a new shard, the first one that is a master. */
  private static Optional<String> shardMaster(
      ClusterSituation situation,
      List<ReachableServer> servers,
      SlotOwnership table,
      List<Member> members) {
    return members.stream()
        .flatMap(member -> situation.idOf(member.name()).stream())
        .filter(id -> !table.of(id).isEmpty())
        .min(Comparator.comparingInt(id -> -table.of(id).count()))
        .or(() ->
            servers.stream()
                .filter(one -> one.state().isMaster() && members.contains(one.member().member()))
                .map(ReachableServer::id)
                .findFirst());
  }

  Optional<ReachableServer> reachable(String id) {
    return servers.stream().filter(one -> one.id().equals(id)).findFirst();
  }

  Optional<ReachableServer> shardMaster(ReachableServer server) {
    return shardMasterId(server).flatMap(this::reachable);
  }

  Optional<String> shardMasterId(ReachableServer server) {
    return server.member().shard().flatMap(shard -> Optional.ofNullable(masters.get(shard)));
  }

  boolean isShardMaster(ReachableServer server) {
    return shardMasterId(server).filter(server.id()::equals).isPresent();
  }

  /** Whether every server that stays in the cluster is reachable and has joined. */
  boolean allMembersJoined() {
    long expected = situation.members().stream().filter(ShardMember::belongs).count();
    return servers.stream().filter(ReachableServer::belongs).count() == expected;
  }
}
