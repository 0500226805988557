package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.topology.TopologyStatus.Observation;
import io.upm.runtime.topology.TopologyStatus.ServiceNames;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Derives a topology object's conditions and Events from a reconciliation. Pure. */
public final class TopologyConditions {
  static final String TOPOLOGY_READY = ConditionTypes.TOPOLOGY_READY;
  static final String RESOURCE_READY = ConditionTypes.RESOURCE_READY;
  static final String DEGRADED = ConditionTypes.DEGRADED;
  static final String PAUSED = ConditionTypes.PAUSED;

  /** The condition types whose transitions are published as Events. */
  private static final Set<String> EVENT_TYPES = Set.of(TOPOLOGY_READY, RESOURCE_READY, DEGRADED);

  /** The condition types that a plugin can't set. */
  private static final Set<String> RUNTIME_TYPES =
      Set.of(TOPOLOGY_READY, RESOURCE_READY, DEGRADED, PAUSED);

  private static final String PENDING = "SyncTopologyPending";
  private static final String WAITING = "SyncTopologyWaiting";
  private static final Set<String> PROGRESS_REASONS = Set.of(PENDING, WAITING);

  private TopologyConditions() {}

  /** Returns the status for a reconciliation that couldn't observe the nodes. */
  static TopologyStatus unobserved(
      TopologyResource object, Memory memory, TopologyFailure failure) {
    return new TopologyStatus(
        object.generation(),
        false,
        failure.message(),
        Optional.empty(),
        memory,
        Optional.empty(),
        conditions(
            object,
            List.of(notReady(failure), degraded(Optional.of(failure))),
            new Decision.Nothing()));
  }

  /**
   * Returns the status for a reconciliation that observed the nodes.
   *
   * @param routingProblems why Services or Pod labels couldn't be updated
   * @param failure the failure of the step's last attempt
   */
  static TopologyStatus observed(
      ReconcileContext context,
      ReconcileResult result,
      List<String> routingProblems,
      Optional<TopologyFailure> failure) {
    TopologyResource object = context.object();
    TopologyReport report = result.report();
    boolean ready = report.ready() && routingProblems.isEmpty() && failure.isEmpty();
    String routingMessage = String.join("; ", routingProblems);
    return new TopologyStatus(
        object.generation(),
        ready,
        failure
            .map(TopologyFailure::message)
            .orElse(report.ready() && !ready ? routingMessage : report.message()),
        Optional.of(
            new Observation(
                result.endpoints(),
                report,
                services(object, result),
                result.unreachableNodeNames())),
        context.memory(),
        result.decision() instanceof Decision.WaitFor awaited
            ? Optional.of(awaited)
            : Optional.empty(),
        conditions(
            object,
            withPluginConditions(
                List.of(
                    failure
                        .map(TopologyConditions::notReady)
                        .orElseGet(() -> topologyReady(result)),
                    resourceReady(routingMessage),
                    degraded(failure)),
                result.conditions()),
            result.decision()));
  }

  /** Appends a plugin's conditions, except for those whose type is the runtime's or repeated. */
  static List<DesiredCondition> withPluginConditions(
      List<DesiredCondition> own, List<TopologyCondition> added) {
    var types = new HashSet<>(RUNTIME_TYPES);
    var all = new ArrayList<>(own);
    for (TopologyCondition one : added) {
      if (types.add(one.type())) {
        all.add(DesiredCondition.when(one.status(), one.type(), one.reason(), one.message()));
      }
    }
    return all;
  }

  /** Returns the Events for changed conditions. A new topology that isn't ready yet gets none. */
  static List<Note> transitions(List<Condition> before, List<Condition> after) {
    return Events.transitions(before, after, EVENT_TYPES).stream()
        .filter(note -> !before.isEmpty() || !PROGRESS_REASONS.contains(note.reason()))
        .toList();
  }

  /** Returns the Event for a step that succeeded or failed. */
  static Note note(Step step, Optional<String> failure) {
    String reason = camelCase(step.kind());
    return failure
        .map(message -> new Note(true, reason + "Failed", step.node() + ": " + message))
        .orElseGet(() -> new Note(false, reason, step.node() + ": " + step.reason()));
  }

  static Note note(Decision.Remember remember) {
    String kind = remember.memory().intent().map(intent -> camelCase(intent.kind())).orElse("");
    return new Note(false, kind + "Remembered", remember.reason());
  }

  /** Converts {@code set-read-only} to {@code SetReadOnly}. */
  public static String camelCase(String words) {
    var text = new StringBuilder();
    for (String word : words.split("[^A-Za-z0-9]+", -1)) {
      if (!word.isEmpty()) {
        text.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
      }
    }
    return text.toString();
  }

  private static DesiredCondition topologyReady(ReconcileResult result) {
    String message = result.report().message();
    if (result.report().ready()) {
      return DesiredCondition.is(TOPOLOGY_READY, "SyncTopologySucceed", message);
    }
    boolean waiting = result.decision() instanceof Decision.WaitFor;
    return DesiredCondition.not(TOPOLOGY_READY, waiting ? WAITING : PENDING, message);
  }

  private static DesiredCondition notReady(TopologyFailure failure) {
    return DesiredCondition.not(TOPOLOGY_READY, failure.kind().reason(), failure.message());
  }

  private static DesiredCondition resourceReady(String routingMessage) {
    return routingMessage.isEmpty()
        ? DesiredCondition.is(
            RESOURCE_READY,
            "SyncResourceSucceed",
            "the Services match the observed roles of the nodes")
        : DesiredCondition.not(RESOURCE_READY, "SyncResourceFailed", routingMessage);
  }

  private static DesiredCondition degraded(Optional<TopologyFailure> failure) {
    return failure
        .filter(one -> one.kind() == TopologyFailure.Kind.FAULT)
        .map(one -> DesiredCondition.is(DEGRADED, "PluginFault", one.message()))
        .orElseGet(() -> DesiredCondition.not(DEGRADED, "AsExpected", "the plugin works normally"));
  }

  private static ServiceNames services(TopologyResource object, ReconcileResult result) {
    return new ServiceNames(
        result.services().enabled()
            ? TopologyServices.serviceName(object.name(), Route.READWRITE)
            : "",
        result.services().hasReadOnlyService(result.endpoints())
            ? Optional.of(TopologyServices.serviceName(object.name(), Route.READONLY))
            : Optional.empty());
  }

  private static List<DesiredCondition> conditions(
      TopologyResource object, List<DesiredCondition> desired, Decision skipped) {
    var all = new ArrayList<>(desired);
    object
        .pauseAnnotation()
        .ifPresent(annotation ->
            all.add(
                DesiredCondition.is(
                    PAUSED,
                    "SkipReconcile",
                    "the annotation %s pauses reconciliation%s"
                        .formatted(annotation, describeSkipped(skipped)))));
    return all;
  }

  private static String describeSkipped(Decision skipped) {
    return switch (skipped) {
      case Decision.Perform perform ->
          "; the next step would be on %s: %s"
              .formatted(perform.step().node(), perform.step().reason());
      case Decision.Remember remember -> "; the next step would be: " + remember.reason();
      case Decision.Call call ->
          "; the next step would be on %s: %s".formatted(call.node(), call.reason());
      case Decision.Nothing nothing -> "";
      case Decision.WaitFor awaited -> "";
    };
  }
}
