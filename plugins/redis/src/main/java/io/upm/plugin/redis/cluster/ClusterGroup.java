package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A connected group of servers: each knows another one in the group, or is known by one. */
record ClusterGroup(List<ReachableServer> servers) {
  ClusterGroup {
    servers = List.copyOf(servers);
  }

  /** Returns all groups, those with slots first, then by descending size. */
  static List<ClusterGroup> of(List<ReachableServer> servers) {
    var groups = new ArrayList<ClusterGroup>();
    var ungrouped = new ArrayList<>(servers);
    while (!ungrouped.isEmpty()) {
      var group = new ArrayList<ReachableServer>(List.of(ungrouped.removeFirst()));
      for (int index = 0; index < group.size(); index++) {
        ReachableServer member = group.get(index);
        List<ReachableServer> next =
            ungrouped.stream().filter(one -> eitherKnowsOther(member, one)).toList();
        group.addAll(next);
        ungrouped.removeAll(next);
      }
      groups.add(new ClusterGroup(group));
    }
    groups.sort(
        Comparator.comparing(ClusterGroup::hasSlots)
            .thenComparing(group -> group.servers().size())
            .reversed());
    return groups;
  }

  private static boolean eitherKnowsOther(ReachableServer one, ReachableServer other) {
    return one.state().peer(other.id()).isPresent() || other.state().peer(one.id()).isPresent();
  }

  /** Whether any server in the group owns slots, or knows a node that does. */
  boolean hasSlots() {
    return servers.stream()
        .anyMatch(one ->
            !one.state().self().slots().isEmpty()
                || one.state().others().stream().anyMatch(peer -> !peer.slots().isEmpty()));
  }
}
