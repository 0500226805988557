package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.event.EventSuccession;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.Optional;

/** Keeps scheduled events running on the source, using {@link EventSuccession}. */
final class SourceEvents {
  private SourceEvents() {}

  /**
   * Waits until the source has enough semi-sync replicas, because altering an event is a commit
   * too.
   *
   * @param source the current source, which is writable
   */
  static Optional<Decision> next(MysqlSituation situation, Known source) {
    return source.state().semiSync().lacksReplicas()
        ? Optional.empty()
        : of(situation, source).flatMap(EventSuccession::next);
  }

  static Optional<Decision> trouble(MysqlSituation situation, Known source) {
    return of(situation, source)
        .flatMap(EventSuccession::problem)
        .map(problem -> situation.waitFor(problem, EventSuccession.UNBLOCK));
  }

  /** An agent's report may be about a previous data directory, so the UUID must match. */
  private static Optional<EventSuccession> of(MysqlSituation situation, Known source) {
    return Optional.ofNullable(situation.seen().signs().events().get(source.name()))
        .filter(seen -> seen.server().equals(source.uuid()))
        .map(seen -> new EventSuccession(situation.memory(), situation.at(), source.name(), seen));
  }
}
