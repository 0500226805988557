package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Place;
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
record SeenCluster(
    ClusterSituation situation,
    List<Known> servers,
    ClusterTable table,
    Map<String, String> heads) {

  static SeenCluster of(ClusterSituation situation, ClusterGroup group) {
    // A server that the others have forgotten still reports its old view.
    List<Known> servers =
        situation.where(one -> group.servers().contains(one) && !situation.hasLeft(one.member()));
    ClusterTable table = ClusterTable.of(servers);
    var heads = new LinkedHashMap<String, String>();
    situation
        .spec()
        .members()
        .forEach((shard, members) ->
            head(situation, servers, table, members).ifPresent(id -> heads.put(shard, id)));
    return new SeenCluster(situation, servers, table, heads);
  }

  /** The member with the most slots or, in a new shard, the first one that is a master. */
  private static Optional<String> head(
      ClusterSituation situation, List<Known> servers, ClusterTable table, List<Member> members) {
    return members.stream()
        .flatMap(member -> situation.idOf(member.name()).stream())
        .filter(id -> !table.of(id).isEmpty())
        .min(Comparator.comparingInt(id -> -table.of(id).count()))
        .or(() ->
            servers.stream()
                .filter(one -> one.state().isMaster() && members.contains(one.member().member()))
                .map(Known::id)
                .findFirst());
  }

  Optional<Known> known(String id) {
    return servers.stream().filter(one -> one.id().equals(id)).findFirst();
  }

  Optional<Known> head(Known server) {
    return headId(server).flatMap(this::known);
  }

  Optional<String> headId(Known server) {
    return server.member().shard().flatMap(shard -> Optional.ofNullable(heads.get(shard)));
  }

  boolean isHead(Known server) {
    return headId(server).filter(server.id()::equals).isPresent();
  }

  /** Whether every server that stays in the cluster is reachable and has joined. */
  boolean isComplete() {
    long staying = situation.members().stream().filter(Place::belongs).count();
    return servers.stream().filter(Known::belongs).count() == staying;
  }
}
