package io.upm.runtime.unit;

import io.upm.api.Conditions.Wanted;
import io.upm.runtime.agent.AgentView;
import java.util.Optional;

/**
 * Whether an engine lets UPM look into it. One that runs a long script, or has no connection left,
 * may refuse everybody else as well, though it is ready. Pure.
 */
final class Accessible {
  static final String TYPE = "Accessible";

  private Accessible() {}

  /** There only while it isn't so. */
  static Optional<Wanted> condition(UnitView view) {
    return AgentState.of(view) == AgentState.REPORTING
        ? view.agent()
            .flatMap(AgentView::report)
            .map(AgentView.Report::health)
            .filter(health -> health.ready() && !health.reason().isEmpty())
            .map(health ->
                Wanted.not(TYPE, "Refused", "the engine runs, and answers UPM: " + health.reason()))
        : Optional.empty();
  }
}
