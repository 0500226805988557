package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Unit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Explains why a scheduled Pod doesn't start. The kubelet reports failures to mount a volume or to
 * set up the network only in events.
 */
final class PodWarnings {
  /** The reasons that a Unit reports while nothing more is known about its Pod. */
  private static final Set<String> UNEXPLAINED = Set.of("NoPod", "Connecting");

  private PodWarnings() {}

  /** Whether the Pod is scheduled but still pending. */
  static boolean isStarting(Pod pod) {
    return pod.getStatus() != null
        && "Pending".equals(pod.getStatus().getPhase())
        && pod.getSpec().getNodeName() != null;
  }

  /** Returns the latest warning event of each starting Pod, by Pod name. */
  static Map<String, String> latestByPod(List<Pod> pods, List<Event> warnings) {
    Set<String> starting =
        pods.stream()
            .filter(PodWarnings::isStarting)
            .map(pod -> pod.getMetadata().getUid())
            .collect(Collectors.toSet());
    var last = new HashMap<String, String>();
    warnings.stream()
        .filter(event -> starting.contains(event.getInvolvedObject().getUid()))
        .filter(event -> event.getMessage() != null)
        .sorted(Comparator.comparing(event -> Objects.toString(event.getLastTimestamp(), "")))
        .forEach(event -> last.put(event.getInvolvedObject().getName(), event.getMessage()));
    return last;
  }

  /**
   * Returns a Unit's conditions, with the Pod's warning added if they don't explain why it doesn't
   * start.
   */
  static List<Condition> conditionsWithWarning(Map<String, String> warnings, Unit unit) {
    List<Condition> conditions =
        unit.getStatus() == null ? List.of() : unit.getStatus().conditions();
    String warning = warnings.get(unit.getMetadata().getName());
    return warning == null
        ? conditions
        : conditions.stream()
            .map(
                condition -> isUnexplained(condition) ? withWarning(condition, warning) : condition)
            .toList();
  }

  private static boolean isUnexplained(Condition condition) {
    return condition.getType().equals(ConditionTypes.AGENT_CONNECTED)
        && UNEXPLAINED.contains(condition.getReason());
  }

  private static Condition withWarning(Condition condition, String warning) {
    return new ConditionBuilder(condition).withReason("PodNotRunning").withMessage(warning).build();
  }
}
