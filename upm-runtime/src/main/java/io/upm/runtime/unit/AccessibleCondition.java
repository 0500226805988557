package io.upm.runtime.unit;

import io.upm.api.Conditions.DesiredCondition;
import io.upm.runtime.agent.AgentView;
import java.util.Optional;

/**
 * Derives the condition {@code Accessible}, which says whether UPM can query the engine. An engine
 * that runs a long script or has no free connection may refuse all clients, although it is ready.
 * Has no side effects.
 */
final class AccessibleCondition {
  static final String TYPE = "Accessible";

  private AccessibleCondition() {}

  /** Returns the condition only while it is false. */
  static Optional<DesiredCondition> condition(UnitView view) {
    return AgentState.of(view) == AgentState.REPORTING
        ? view.agent()
            .flatMap(AgentView::report)

            // The condition PluginAvailable reports a fault of the plugin.
            .filter(report ->
                report.probation().failure().isEmpty()
                    || !report.probation().failedDigest().equals(report.pluginDigest()))
            .map(AgentView.Report::health)
            .filter(health -> health.ready() && !health.reason().isEmpty())
            .map(health ->
                DesiredCondition.not(
                    TYPE,
                    "Refused",
                    "the engine is running, but refuses UPM's queries: " + health.reason()))
        : Optional.empty();
  }
}
