package io.upm.runtime.topology;

import io.upm.spi.topology.Decision;
import java.time.Instant;
import java.util.Collection;

/** Turns the result of a reconciliation into a request for the {@link ServiceRouter}. Pure. */
record Publication(Turn turn, Finding finding) {

  /**
   * Returns the request.
   *
   * @param siblings names of the topology objects of this kind in the namespace
   */
  Publisher.Request request(Collection<String> siblings, boolean lastStepFailed, Instant now) {
    TopologyResource object = turn.object();
    var labels = new RoutePlan.Labels(turn.topology().kind().labelPrefix(), object.name());
    return new Publisher.Request(
        new Children(object.raw(), labels, turn.topology().ports()),
        finding.endpoints(),
        finding.managed(),
        Routes.of(
            finding.report(),
            finding.unread(),
            Routes.writer(turn.memory(), object.paused().isPresent()),
            isUnderWay()),
        finding.services(),
        siblings,
        isUnderWay() && !lastStepFailed && !isOverdue(now));
  }

  /** After an intent's deadline, the read-only Service is updated again. */
  private boolean isOverdue(Instant now) {
    return turn.memory().intent().filter(intent -> now.isAfter(intent.deadline())).isPresent();
  }

  /** Whether the primary may be about to change. */
  private boolean isUnderWay() {
    boolean acts =
        finding.decision() instanceof Decision.Perform
            || finding.decision() instanceof Decision.Remember;
    return (acts || turn.memory().intent().isPresent()) && turn.object().paused().isEmpty();
  }
}
