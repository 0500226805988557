package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.EngineContainer;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.pod.PodResources;
import io.upm.spi.engine.Limits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a refused configuration when the container's limits come from the namespace's
 * LimitRange. The agent only sees the limits, so it blames a field that the user never wrote. Has
 * no side effects.
 */
final class DefaultLimits {
  /** Kubernetes sets this annotation on a Pod to which a LimitRange has added defaults. */
  private static final String LIMIT_RANGER = "kubernetes.io/limit-ranger";

  /** The conditions, with their reasons, that quote the agent's refusal. */
  private static final Set<List<String>> CONDITIONS_QUOTING_REFUSAL =
      Set.of(
          List.of(ConditionTypes.CONFIG_APPLIED, "Refused"),
          List.of(ConditionTypes.ENGINE_RUNNING, "Blocked"),
          List.of(ConditionTypes.READY, "EngineNotReady"));

  /** A limit that the Pod has and its template doesn't. */
  private record DefaultLimit(String resource, long amount, long minimum, String suffix) {
    boolean isTooLow() {
      return amount < minimum;
    }

    String describe() {
      return "the namespace's LimitRange sets the %s limit to %d%s"
          .formatted(resource, amount, suffix);
    }

    String describeShortage() {
      return "%s, but the engine needs at least %d%s: set spec.resources.limits.%s"
          .formatted(describe(), minimum, suffix, resource);
    }
  }

  private DefaultLimits() {}

  /** Whether the agent refuses its configuration, and a default limit is below the minimum. */
  static boolean areTooLow(UnitView view) {
    return defaultLimitsIfRefused(view).stream().anyMatch(DefaultLimit::isTooLow);
  }

  /** Returns the conditions, with the LimitRange named where it may have caused the refusal. */
  static List<DesiredCondition> explain(UnitView view, List<DesiredCondition> conditions) {
    List<DefaultLimit> limits = defaultLimitsIfRefused(view);
    return conditions.stream()
        .map(one ->
            !limits.isEmpty()
                    && CONDITIONS_QUOTING_REFUSAL.contains(List.of(one.type(), one.reason()))
                ? new DesiredCondition(one.type(), one.status(), one.reason(), message(one, limits))
                : one)
        .toList();
  }

  private static String message(DesiredCondition condition, List<DefaultLimit> limits) {
    String shortage =
        limits.stream()
            .filter(DefaultLimit::isTooLow)
            .map(DefaultLimit::describeShortage)
            .collect(Collectors.joining("; "));
    if (!shortage.isEmpty()) {
      return shortage + ". To see the LimitRange: kubectl describe limitrange";
    }
    // A parameter may be too large for a default limit.
    return condition.type().equals(ConditionTypes.CONFIG_APPLIED)
        ? limits.stream()
            .map(DefaultLimit::describe)
            .collect(Collectors.joining("; ", condition.message() + " (", ")"))
        : condition.message();
  }

  /** Returns the default limits of the engine's container, if its configuration is refused. */
  private static List<DefaultLimit> defaultLimitsIfRefused(UnitView view) {
    boolean refused =
        AgentState.of(view) == AgentState.REPORTING
            && view.agent()
                .flatMap(AgentView::report)
                .filter(report -> !report.config().refused().isEmpty())
                .isPresent();
    var pod = view.children().pod().filter(DefaultLimits::hasDefaults);
    var container = EngineContainer.of(view.unit());
    if (!refused || pod.isEmpty() || container.isEmpty() || view.engine().isEmpty()) {
      return List.of();
    }
    ResourceRequirements own = PodResources.effective(container.get().container().getResources());
    Limits actual = PodResources.limits(pod.get(), container.get().type());
    Limits minimum = view.engine().get().descriptor().minimum();
    return Stream.of(
            new DefaultLimit("memory", actual.memoryMiB(), minimum.memoryMiB(), "Mi"),
            new DefaultLimit("cpu", actual.cpuMillis(), minimum.cpuMillis(), "m"))
        .filter(limit -> limit.amount() > 0 && !own.getLimits().containsKey(limit.resource()))
        .toList();
  }

  private static boolean hasDefaults(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(LIMIT_RANGER);
  }
}
