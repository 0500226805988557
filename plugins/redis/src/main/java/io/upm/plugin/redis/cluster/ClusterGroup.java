package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A connected group of servers: each knows another one in the group, or is known by one. */
record ClusterGroup(List<Known> servers) {
  ClusterGroup {
    servers = List.copyOf(servers);
  }

  /** Returns all groups, those with slots first, then by descending size. */
  static List<ClusterGroup> of(List<Known> servers) {
    var groups = new ArrayList<ClusterGroup>();
    var left = new ArrayList<>(servers);
    while (!left.isEmpty()) {
      var group = new ArrayList<Known>(List.of(left.removeFirst()));
      for (int at = 0; at < group.size(); at++) {
        Known member = group.get(at);
        List<Known> next = left.stream().filter(one -> areAcquainted(member, one)).toList();
        group.addAll(next);
        left.removeAll(next);
      }
      groups.add(new ClusterGroup(group));
    }
    groups.sort(
        Comparator.comparing(ClusterGroup::hasSlots)
            .thenComparing(group -> group.servers().size())
            .reversed());
    return groups;
  }

  private static boolean areAcquainted(Known one, Known other) {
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
