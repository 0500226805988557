package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.runtime.agent.AgentView;
import io.upm.spi.instance.Health;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Derives the condition {@code Healthy} from a plugin's warnings about its engine, which may still
 * be ready. Has no side effects.
 */
public final class EngineAdvice {

  private EngineAdvice() {}

  /** Returns the condition only while it is false. */
  static Optional<DesiredCondition> condition(UnitView view) {
    return view.agent()
        .filter(_ -> AgentState.of(view) == AgentState.REPORTING)
        .flatMap(AgentView::report)
        .map(report -> joinAdvice(report.health()).replace(Health.NODE_NAME, nodeName(view)))
        .filter(advice -> !advice.isEmpty())
        .map(advice -> DesiredCondition.not(ConditionTypes.HEALTHY, "NeedsAttention", advice));
  }

  private static String nodeName(UnitView view) {
    return view.children().pod().map(pod -> pod.getSpec().getNodeName()).orElse("(unknown)");
  }

  private static String joinAdvice(Health health) {
    return new TreeMap<>(health.facts())
        .entrySet().stream()
            .filter(fact -> fact.getKey().startsWith(Health.ADVICE))
            .map(fact -> fact.getValue())
            .collect(Collectors.joining("; and "));
  }
}
