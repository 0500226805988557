package io.upm.runtime.unit;

import io.upm.api.Conditions.Wanted;
import io.upm.runtime.agent.AgentView;
import java.util.Optional;

/**
 * Derives the condition {@code Accessible}, which says whether UPM can query the engine. An engine
 * that runs a long script or has no free connection may refuse all clients, although it is ready.
 * Pure.
 */
final class Accessible {
  static final String TYPE = "Accessible";

  private Accessible() {}

  /** Returns the condition only while it is false. */
  static Optional<Wanted> condition(UnitView view) {
    return AgentState.of(view) == AgentState.REPORTING
        ? view.agent()
            .flatMap(AgentView::report)
            .map(AgentView.Report::health)
            .filter(health -> health.ready() && !health.reason().isEmpty())
            .map(health ->
                Wanted.not(
                    TYPE,
                    "Refused",
                    "the engine is running, but refuses UPM's queries: " + health.reason()))
        : Optional.empty();
  }
}
