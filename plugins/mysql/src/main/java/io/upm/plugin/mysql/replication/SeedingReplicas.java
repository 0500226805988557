package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replicas that started without data, for example on a new volume, and haven't caught up with the
 * source yet. They serve no reads until then. Their reported lag is meaningless: MySQL computes it
 * from what was received, so it is 0 before the first row arrives.
 *
 * @param names the names of these replicas
 */
record SeedingReplicas(Set<String> names) {
  private static final NamesFact FACT = new NamesFact("filling");

  static final String PROBLEM =
      "it started without data, and serves no reads until it has caught up";

  SeedingReplicas {
    names = Set.copyOf(names);
  }

  /**
   * @param source the current source, if it is reachable
   */
  static SeedingReplicas of(MysqlSituation situation, Optional<ReachableServer> source) {
    Set<String> before = FACT.in(situation.memory());
    Set<String> seeding =
        situation.members().stream()
            .map(MysqlReplicationSpec.Member::name)
            .filter(name -> source.filter(one -> one.name().equals(name)).isEmpty())
            .filter(name ->
                (before.contains(name)
                        && !situation.observation().evidence().caughtUp().contains(name))
                    || hasNoData(situation, name, source))
            .collect(Collectors.toSet());
    return new SeedingReplicas(seeding);
  }

  private static boolean hasNoData(
      MysqlSituation situation, String name, Optional<ReachableServer> source) {
    return source.filter(one -> !one.executed().isEmpty()).isPresent()
        && situation.known(name).filter(one -> one.state().received().isEmpty()).isPresent();
  }

  /** Persists the names if they have changed. */
  Optional<Decision> persist(Memory memory) {
    return FACT.note(
        memory,
        names,
        "every new replica has caught up",
        "these replicas started without data, and serve no reads until they have" + " caught up: ");
  }
}
