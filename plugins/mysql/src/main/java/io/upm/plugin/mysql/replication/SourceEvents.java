package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.event.EventFailover;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.Optional;

/** Keeps scheduled events running on the source, using {@link EventFailover}. */
final class SourceEvents {
  private SourceEvents() {}

  /**
   * Waits until the source has enough semi-sync replicas, because altering an event is a commit
   * too.
   *
   * @param source the current source, which is writable
   */
  static Optional<Decision> next(MysqlSituation situation, ReachableServer source) {
    return source.state().semiSync().lacksReplicas()
        ? Optional.empty()
        : of(situation, source).flatMap(EventFailover::next);
  }

  static Optional<Decision> awaitProblem(MysqlSituation situation, ReachableServer source) {
    return of(situation, source)
        .flatMap(EventFailover::problem)
        .map(problem -> situation.waitFor(problem, EventFailover.UNBLOCK));
  }

  /** An agent's report may be about a previous data directory, so the UUID must match. */
  private static Optional<EventFailover> of(MysqlSituation situation, ReachableServer source) {
    return Optional.ofNullable(situation.observation().evidence().events().get(source.name()))
        .filter(reported -> reported.server().equals(source.uuid()))
        .map(reported ->
            new EventFailover(situation.memory(), situation.at(), source.name(), reported));
  }
}
