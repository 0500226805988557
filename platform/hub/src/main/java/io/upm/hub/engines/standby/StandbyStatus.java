package io.upm.hub.engines.standby;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.upm.api.EngineSpec;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.records.standby.FollowedSource;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a set's topology object reports about the set that it follows.
 *
 * @param units the object's {@code status.topology}; a missing node if there is none yet
 */
record StandbyStatus(RequestedSet set, JsonNode units) {
  static StandbyStatus read(RequestedSet set) {
    Optional<String> kind = set.mode().map(EngineSpec.Mode::topologyKind);
    return new StandbyStatus(
        set,
        set.engine().stream()
            .flatMap(engine -> engine.topologies().stream())
            .filter(topology -> kind.equals(Optional.of(topology.kind())))
            .findFirst()
            .flatMap(topology ->
                set.cluster()
                    .findJson(
                        "/apis/%s/namespaces/%s/%s/%s"
                            .formatted(
                                topology.apiVersion(),
                                set.project(),
                                topology.plural(),
                                set.name())))
            .map(object -> object.at("/status/topology"))
            .orElse(MissingNode.getInstance()));
  }

  /**
   * Returns the folder of a standby's source. Only the units know it once a switchover has begun.
   */
  Optional<String> followedFolder() {
    return set.desiredSource()
        .or(() -> followed().map(FollowedSource::folder).findFirst())
        .filter(_ -> set.isStandby());
  }

  /** Returns the lag of the unit that is furthest behind. */
  Optional<Long> lagSeconds() {
    return reported("lagSeconds").map(JsonNode::asLong).max(Long::compare);
  }

  /** Returns the time up to which a promotion would have every commit. */
  Optional<Instant> dataUntil() {
    return followed().flatMap(unit -> unit.dataUntil().stream()).max(Instant::compareTo);
  }

  boolean isStreaming() {
    return followed().anyMatch(FollowedSource::isStreaming);
  }

  private Stream<FollowedSource> followed() {
    return StandbySwitchover.followedSources(units).stream().filter(_ -> set.isStandby());
  }

  private Stream<JsonNode> reported(String field) {
    return units
        .valueStream()
        .filter(unit -> set.isStandby() && unit.hasNonNull(field))
        .map(unit -> unit.path(field));
  }
}
