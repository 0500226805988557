package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.kit.topology.Survey;
import io.upm.plugin.redis.cluster.RedisClusterSpec.ShardMember;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Optional;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 */
final class ClusterSituation
    extends Survey<ShardMember, ClusterMemberState, ClusterSituation.ReachableServer> {
  private final RedisClusterSpec spec;
  private final ClusterObservation observation;

  /** A server that answered. */
  record ReachableServer(ShardMember member, ClusterMemberState state)
      implements Respondent<ShardMember, ClusterMemberState> {
    String id() {
      return state.id();
    }
  }

  ClusterSituation(RedisClusterSpec spec, ClusterObservation observation, Memory memory) {
    super(
        spec.shardMembers(), observation.servers(), observation.at(), memory, ReachableServer::new);
    this.spec = spec;
    this.observation = observation;
  }

  RedisClusterSpec spec() {
    return spec;
  }

  ClusterObservation observation() {
    return observation;
  }

  ClusterFacts facts() {
    return new ClusterFacts(memory());
  }

  Optional<ReachableServer> withId(String id) {
    return first(one -> one.id().equals(id));
  }

  /** A server's node ID, or the recorded one while it is unreachable. */
  Optional<String> idOf(String name) {
    return reading(name).value().map(ClusterMemberState::id).or(() -> facts().id(name));
  }

  /** The name of the server with this node ID, or the ID itself if there is none. */
  String nameOf(String id) {
    return withId(id).map(ReachableServer::name).or(() -> facts().name(id)).orElse(id);
  }

  /** Whether a server that is being removed has been forgotten by the others. */
  boolean hasLeft(ShardMember member) {
    return !member.belongs() && facts().id(member.name()).isEmpty();
  }

  Decision remember(ClusterFacts facts, String reason) {
    return new Decision.Remember(facts.memory(), reason);
  }
}
