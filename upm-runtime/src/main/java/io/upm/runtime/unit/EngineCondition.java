package io.upm.runtime.unit;

import static io.upm.api.ConditionTypes.ENGINE_RUNNING;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Reasons;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a Unit's condition {@code EngineRunning}, which {@code upm status} shows in place of
 * {@code Ready}.
 */
final class EngineCondition {
  private EngineCondition() {}

  static DesiredCondition of(Optional<AgentView.Report> report, Optional<RestoreStep> restore) {
    if (report.isEmpty()) {
      return new DesiredCondition(
          ENGINE_RUNNING, Conditions.UNKNOWN, "AgentNotConnected", "the agent is not connected");
    }
    AgentView.Process process = report.get().process();
    // The agent only knows that its volume is empty, and not the state of the restore.
    Optional<Awaited> awaited = restore.flatMap(RestoreStep::awaited);
    if (awaited.isPresent()) {
      String reason =
          switch (restore.orElseThrow()) {
            case RestoreStep.AskUser _ -> Reasons.DATA_LOST;
            case RestoreStep.Failed _ -> "RestoreFailed";
            default -> reason(process);
          };
      return DesiredCondition.not(ENGINE_RUNNING, reason, awaited.get().message());
    }
    return process == AgentView.Process.RUNNING
        ? DesiredCondition.is(ENGINE_RUNNING, "Running", "the engine's process is running")
        : DesiredCondition.not(ENGINE_RUNNING, reason(process), explain(report.get()));
  }

  /**
   * Whether this is the condition {@code EngineRunning} of an engine that was restarted without a
   * status update in between. Its transition time must not be kept, because provisioning takes that
   * for the engine's start.
   */
  static boolean isOfEarlierRun(Condition condition, UnitView view) {
    return ENGINE_RUNNING.equals(condition.getType())
        && Conditions.TRUE.equals(condition.getStatus())
        && view.currentReport()
            .flatMap(report -> startTime(report, view))
            // If the other clock is ahead, the status would otherwise change in every
            // reconciliation.
            .filter(start -> !start.isAfter(view.now()))
            .filter(start -> start.isAfter(Instant.parse(condition.getLastTransitionTime())))
            .isPresent();
  }

  /** Returns the engine's start in whole seconds, as in a condition, or else the Pod's creation. */
  private static Optional<Instant> startTime(AgentView.Report report, UnitView view) {
    return report
        .run()
        .map(run -> Instant.ofEpochSecond(run.startedMillis() / 1000))
        .or(() ->
            view.children()
                .pod()
                .map(pod -> pod.getMetadata().getCreationTimestamp())
                .map(Instant::parse));
  }

  static String explain(AgentView.@Nullable Report report) {
    if (report == null) {
      return "the agent has not reported yet";
    }
    if (!report.reason().isEmpty()) {
      return report.reason();
    }
    return report.health().reason().isEmpty()
        ? "the engine is " + reason(report.process()).toLowerCase(Locale.ROOT)
        : report.health().reason();
  }

  private static String reason(AgentView.Process process) {
    // For example, AWAITING_RESTORE becomes AwaitingRestore.
    return Stream.of(process.name().split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
