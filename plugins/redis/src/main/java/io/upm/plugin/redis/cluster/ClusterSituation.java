package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Place;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Optional;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
final class ClusterSituation extends Survey<Place, ClusterMemberState, ClusterSituation.Known> {
  private final RedisClusterSpec spec;
  private final ClusterObservation seen;

  /** A server that answered. */
  record Known(Place member, ClusterMemberState state)
      implements Respondent<Place, ClusterMemberState> {
    String id() {
      return state.id();
    }
  }

  ClusterSituation(RedisClusterSpec spec, ClusterObservation seen, Memory memory) {
    super(spec.places(), seen.servers(), seen.at(), memory, Known::new);
    this.spec = spec;
    this.seen = seen;
  }

  RedisClusterSpec spec() {
    return spec;
  }

  ClusterObservation seen() {
    return seen;
  }

  Facts facts() {
    return new Facts(memory());
  }

  Optional<Known> withId(String id) {
    return first(one -> one.id().equals(id));
  }

  /** A server's node ID, or the recorded one while it is unreachable. */
  Optional<String> idOf(String name) {
    return reading(name).value().map(ClusterMemberState::id).or(() -> facts().id(name));
  }

  /** The name of the server with this node ID, or the ID itself if there is none. */
  String nameOf(String id) {
    return withId(id).map(Known::name).or(() -> facts().name(id)).orElse(id);
  }

  /** Whether a server that is being removed has been forgotten by the others. */
  boolean hasLeft(Place place) {
    return !place.belongs() && facts().id(place.name()).isEmpty();
  }

  Decision remember(Facts facts, String reason) {
    return new Decision.Remember(facts.memory(), reason);
  }
}
