package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Persists the node IDs, and that the cluster was bootstrapped, as soon as they are observed. Has
 * no side effects.
 */
final class ClusterRecollection {
  private ClusterRecollection() {}

  static Optional<Decision> update(ClusterSituation situation) {
    List<Known> known = situation.known();
    Facts facts = situation.facts();
    for (Known server : known) {
      if (isMember(server, known)) {
        facts = facts.withId(server.name(), server.id());
      }
    }
    if (!facts.isFounded() && new ClusterGroup(known).hasSlots()) {
      facts = facts.founded();
    }
    return facts.equals(situation.facts())
        ? Optional.empty()
        : Optional.of(situation.remember(facts, "the observed node IDs are recorded"));
  }

  /** A server that is being removed is a member as long as another server knows it. */
  private static boolean isMember(Known server, List<Known> known) {
    return server.belongs()
        || known.stream()
            .anyMatch(other -> other.belongs() && other.state().peer(server.id()).isPresent());
  }
}
