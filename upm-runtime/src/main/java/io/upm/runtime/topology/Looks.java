package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.Wanted;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.topology.Look.Observation;
import io.upm.runtime.topology.Look.ServiceNames;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Derives a topology object's conditions and Events from a reconciliation. Pure. */
final class Looks {
  static final String TOPOLOGY_READY = "TopologyReady";
  static final String RESOURCE_READY = "ResourceReady";
  static final String DEGRADED = ConditionTypes.DEGRADED;
  static final String PAUSED = ConditionTypes.PAUSED;

  /** The condition types whose transitions are published as Events. */
  private static final Set<String> TOLD = Set.of(TOPOLOGY_READY, RESOURCE_READY, DEGRADED);

  private static final String PENDING = "SyncTopologyPending";
  private static final String WAITING = "SyncTopologyWaiting";
  private static final Set<String> UNDER_WAY = Set.of(PENDING, WAITING);

  private Looks() {}

  /** Returns the status for a reconciliation that couldn't observe the nodes. */
  static Look unobserved(TopologyResource object, Memory memory, TopologyTrouble trouble) {
    return new Look(
        object.generation(),
        false,
        trouble.message(),
        Optional.empty(),
        memory,
        Optional.empty(),
        conditions(
            object,
            List.of(notReady(trouble), degraded(Optional.of(trouble))),
            new Decision.Nothing()));
  }

  /**
   * Returns the status for a reconciliation that observed the nodes.
   *
   * @param routingProblems why Services or Pod labels couldn't be updated
   * @param failure the failure of the step's last attempt
   */
  static Look observed(
      Turn turn, Finding finding, List<String> unpublished, Optional<TopologyTrouble> trouble) {
    TopologyResource object = turn.object();
    TopologyReport report = finding.report();
    boolean ready = report.ready() && unpublished.isEmpty() && trouble.isEmpty();
    String obstacle = String.join("; ", unpublished);
    return new Look(
        object.generation(),
        ready,
        trouble
            .map(TopologyTrouble::message)
            .orElse(report.ready() && !ready ? obstacle : report.message()),
        Optional.of(
            new Observation(
                finding.endpoints(), report, services(object, finding), finding.unread())),
        turn.memory(),
        finding.decision() instanceof Decision.WaitFor awaited
            ? Optional.of(awaited)
            : Optional.empty(),
        conditions(
            object,
            List.of(
                trouble.map(Looks::notReady).orElseGet(() -> topologyReady(finding)),
                published(obstacle),
                degraded(trouble)),
            finding.decision()));
  }

  /** Returns the Events for changed conditions. A new topology that isn't ready yet gets none. */
  static List<Note> transitions(List<Condition> before, List<Condition> after) {
    return Events.transitions(before, after, TOLD).stream()
        .filter(note -> !before.isEmpty() || !UNDER_WAY.contains(note.reason()))
        .toList();
  }

  /** Returns the Event for a step that succeeded or failed. */
  static Note note(Step step, Optional<String> failure) {
    String reason = camelCase(step.kind());
    return failure
        .map(why -> new Note(true, reason + "Failed", step.node() + ": " + why))
        .orElseGet(() -> new Note(false, reason, step.node() + ": " + step.reason()));
  }

  static Note note(Decision.Remember remember) {
    String kind = remember.memory().intent().map(intent -> camelCase(intent.kind())).orElse("");
    return new Note(false, kind + "Remembered", remember.reason());
  }

  /** Converts {@code set-read-only} to {@code SetReadOnly}. */
  static String camelCase(String words) {
    var text = new StringBuilder();
    for (String word : words.split("[^A-Za-z0-9]+", -1)) {
      if (!word.isEmpty()) {
        text.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
      }
    }
    return text.toString();
  }

  private static Wanted topologyReady(Finding finding) {
    String message = finding.report().message();
    if (finding.report().ready()) {
      return Wanted.is(TOPOLOGY_READY, "SyncTopologySucceed", message);
    }
    boolean waiting = finding.decision() instanceof Decision.WaitFor;
    return Wanted.not(TOPOLOGY_READY, waiting ? WAITING : PENDING, message);
  }

  private static Wanted notReady(TopologyTrouble trouble) {
    return Wanted.not(TOPOLOGY_READY, trouble.kind().reason(), trouble.message());
  }

  private static Wanted published(String obstacle) {
    return obstacle.isEmpty()
        ? Wanted.is(
            RESOURCE_READY,
            "SyncResourceSucceed",
            "the Services match the observed roles of the nodes")
        : Wanted.not(RESOURCE_READY, "SyncResourceFailed", obstacle);
  }

  private static Wanted degraded(Optional<TopologyTrouble> trouble) {
    return trouble
        .filter(one -> one.kind() == TopologyTrouble.Kind.FAULT)
        .map(one -> Wanted.is(DEGRADED, "PluginFault", one.message()))
        .orElseGet(() -> Wanted.not(DEGRADED, "AsExpected", "the plugin works normally"));
  }

  private static ServiceNames services(TopologyResource object, Finding finding) {
    return new ServiceNames(
        finding.services().enabled() ? Children.serviceName(object.name(), Route.READWRITE) : "",
        finding.services().hasReadOnlyService(finding.endpoints())
            ? Optional.of(Children.serviceName(object.name(), Route.READONLY))
            : Optional.empty());
  }

  private static List<Wanted> conditions(
      TopologyResource object, List<Wanted> wanted, Decision heldBack) {
    var all = new ArrayList<>(wanted);
    object
        .paused()
        .ifPresent(annotation ->
            all.add(
                Wanted.is(
                    PAUSED,
                    "SkipReconcile",
                    "the annotation %s pauses reconciliation%s"
                        .formatted(annotation, next(heldBack)))));
    return all;
  }

  private static String next(Decision heldBack) {
    return switch (heldBack) {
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
