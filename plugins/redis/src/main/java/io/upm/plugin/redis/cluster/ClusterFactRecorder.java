package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Persists the node IDs, and that the cluster was bootstrapped, as soon as they are observed. Has
 * no side effects.
 */
final class ClusterFactRecorder {
  private ClusterFactRecorder() {}

  static Optional<Decision> update(ClusterSituation situation) {
    List<ReachableServer> reachable = situation.known();
    ClusterFacts facts = situation.facts();
    for (ReachableServer server : reachable) {
      if (isMember(server, reachable)) {
        facts = facts.withId(server.name(), server.id());
      }
    }
    if (!facts.isBootstrapped() && new ClusterGroup(reachable).hasSlots()) {
      facts = facts.withBootstrapped();
    }
    return facts.equals(situation.facts())
        ? Optional.empty()
        : Optional.of(situation.remember(facts, "the observed node IDs are recorded"));
  }

  /** A server that is being removed is a member as long as another server knows it. */
  private static boolean isMember(ReachableServer server, List<ReachableServer> reachable) {
    return server.belongs()
        || reachable.stream()
            .anyMatch(other -> other.belongs() && other.state().peer(server.id()).isPresent());
  }
}
