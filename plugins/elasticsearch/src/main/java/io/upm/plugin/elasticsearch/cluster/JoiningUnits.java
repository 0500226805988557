package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Delays the release of leaving units that are about to join the cluster for the first time. It
 * does no I/O.
 *
 * <p>Such a unit has no vote yet, but could get one between its release and the deletion of its
 * volume. Once it has joined, {@link NodeDrain} excludes it from the voting configuration. The wait
 * has a deadline, so that a unit that can't join is still removed.
 */
record JoiningUnits(ElasticsearchSituation situation, ClusterState clusterState) {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String DEADLINE = "joinUntil";

  Optional<Decision> await() {
    List<String> joining =
        ElasticsearchClusterSpec.names(situation.spec().leaving()).stream()
            .filter(this::isJoining)
            .toList();
    Memory memory = situation.memory();
    Optional<Instant> deadline = memory.fact(DEADLINE).map(Instant::parse);
    if (joining.isEmpty()) {
      return deadline.map(_ ->
          new Decision.Remember(memory.without(DEADLINE), "No leaving unit is about to join."));
    }
    String names = String.join(", ", joining);
    Instant now = situation.observed().now();
    if (deadline.isEmpty()) {
      return Optional.of(
          new Decision.Remember(
              memory.with(DEADLINE, now.plus(TIMEOUT).toString()),
              "The scale-in waits for the first start of %s.".formatted(names)));
    }
    return deadline
        .filter(now::isBefore)
        .map(end ->
            situation.waitBriefly(
                "the first start of %s has ended, so that no vote is left behind".formatted(names),
                "No action is needed: the scale-in continues at %s at the latest".formatted(end)));
  }

  private boolean isJoining(String unit) {
    return !clusterState.nodes().contains(unit)
        && situation.clusterUuidOf(unit).isEmpty()
        && situation.agentHealth(unit).filter(Health::alive).isPresent()
        && StartPermit.from(situation.facts(unit)).isPresent();
  }
}
