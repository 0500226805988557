package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.RestoreFromSpec;
import io.upm.api.Unit;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides about the GrpcCalls that restore a Unit's empty data volume. Has no side effects. A call
 * is created only when the agent reports that the volume is empty, so existing data is never
 * overwritten.
 */
final class RestoreCalls {
  private static final int HASH_LENGTH = 8;

  private RestoreCalls() {}

  /**
   * Returns the next step, or empty if there is nothing to do.
   *
   * @param hadData whether the unit had data before, of which a backup may lack some
   */
  static Optional<RestoreStep> decide(UnitView view, Engine engine, boolean hadData) {
    if (AgentState.of(view) != AgentState.REPORTING) {
      return Optional.empty();
    }
    List<GrpcCall> calls = calls(view.unit(), view.children());
    RestoreFromSpec from = view.unit().getSpec().restoreFrom();
    return view.agent()
        .flatMap(AgentView::report)
        .flatMap(report ->
            switch (report.process()) {
              case AWAITING_RESTORE ->
                  hadData
                      ? Optional.of(
                          new RestoreStep.AskUser(Optional.of(LostData.askUser(view, engine))))
                      : Optional.ofNullable(from)
                          .map(source -> restoreEmptyVolume(calls, view, source, engine));
              case STARTING, RUNNING -> cancelPending(calls);
              case WAITING, INITIALIZING, STOPPING, STOPPED, CRASHED, BLOCKED -> Optional.empty();
            });
  }

  /** Whether the named Backup has to be read. A restore that has started no longer needs it. */
  static boolean needsBackup(Unit unit, UnitView.Children children, Optional<AgentView> agent) {
    RestoreFromSpec from = unit.getSpec().restoreFrom();
    if (from == null || from.backup() == null) {
      return false;
    }
    return agent
            .flatMap(AgentView::report)
            .filter(report -> report.process() == AgentView.Process.AWAITING_RESTORE)
            .isPresent()
        && EngineContainer.of(unit)
            .map(container -> callName(unit, children, from, container.type()))
            .filter(name -> findByName(calls(unit, children), name).isEmpty())
            .isPresent();
  }

  private static List<GrpcCall> calls(Unit unit, UnitView.Children children) {
    return children.restores().stream()
        .filter(call -> Owners.controls(unit, call))
        .filter(call -> call.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }

  private static RestoreStep restoreEmptyVolume(
      List<GrpcCall> calls, UnitView view, RestoreFromSpec from, Engine engine) {
    String type = engine.descriptor().engine();
    String name = callName(view.unit(), view.children(), from, type);
    Optional<GrpcCall> other =
        calls.stream()
            .filter(call -> !call.getMetadata().getName().equals(name))
            .filter(call -> call.getStatus() == null || !call.getStatus().ended())
            .findFirst();
    if (other.isPresent()) {
      return new RestoreStep.Cancel(
          other.get(),
          Optional.of(
              Awaited.of(
                  "waiting for GrpcCall %s to end, which restores from a previous spec.restoreFrom"
                      .formatted(other.get().getMetadata().getName()))));
    }
    return findByName(calls, name)
        .map(RestoreCalls::track)
        .orElseGet(() -> start(view, from, engine, name));
  }

  private static RestoreStep start(
      UnitView view, RestoreFromSpec from, Engine engine, String name) {
    Unit unit = view.unit();
    String target = unit.getMetadata().getName();
    return from.backup() == null
        ? create(
            unit,
            name,
            from.call(target, engine.descriptor().engine(), engine.restorers().keySet()))
        : switch (NamedBackup.judge(from, view.backup(), engine, target)) {
          case NamedBackup.Verdict.Restorable restorable -> create(unit, name, restorable.call());
          case NamedBackup.Verdict.Blocked blocked ->
              new RestoreStep.AwaitBackup(Optional.of(blocked.awaited()));
        };
  }

  private static Optional<GrpcCall> findByName(List<GrpcCall> calls, String name) {
    return calls.stream().filter(call -> call.getMetadata().getName().equals(name)).findFirst();
  }

  /** Once there is data, a pending call must not start the next time that the engine is stopped. */
  private static Optional<RestoreStep> cancelPending(List<GrpcCall> calls) {
    return calls.stream()
        .filter(call -> call.getStatus() == null || call.getStatus().phase() == Phase.PENDING)
        .findFirst()
        .map(call -> new RestoreStep.Cancel(call, Optional.empty()));
  }

  private static RestoreStep track(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    return status != null && status.ended() && status.phase() != Phase.SUCCEEDED
        ? new RestoreStep.Failed(Optional.of(awaited(call)))
        : new RestoreStep.Await(Optional.of(awaited(call)));
  }

  private static Awaited awaited(GrpcCall call) {
    String name = call.getMetadata().getName();
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      String message = status == null || status.message() == null ? "" : status.message();
      return Awaited.of(
          "waiting for GrpcCall %s to restore the data%s"
              .formatted(name, message.isEmpty() ? "" : ": " + message));
    }
    return status.phase() == Phase.SUCCEEDED
        ? new Awaited(
            "waiting for the engine to start with the restored data",
            "if the volume was emptied since, delete GrpcCall %s to restore again".formatted(name))
        : new Awaited(
            "GrpcCall %s failed to restore the data: %s".formatted(name, status.message()),
            "fix spec.restoreFrom of the UnitSet, or delete that GrpcCall to retry");
  }

  /**
   * The name differs for a recreated Unit, a new volume or a changed {@code restoreFrom}. It
   * doesn't depend on the Backup's content, so a change of the Backup creates no second call.
   */
  private static String callName(
      Unit unit, UnitView.Children children, RestoreFromSpec from, String type) {
    List<String> volumes =
        children.claims().values().stream()
            .map(claim -> claim.getMetadata().getUid())
            .sorted()
            .toList();
    Object source = from.backup() == null ? from.call("", type, Set.of()) : from;
    String hash =
        CanonicalJson.hash(
                Map.of("unit", unit.getMetadata().getUid(), "volumes", volumes, "from", source))
            .substring(0, HASH_LENGTH);
    return "%s-restore-%s".formatted(unit.getMetadata().getName(), hash);
  }

  private static RestoreStep create(Unit unit, String name, GrpcCallSpec spec) {
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace(unit.getMetadata().getNamespace())
            .withLabels(Map.of(Names.LABEL_RESTORES, unit.getMetadata().getName()))
            .withOwnerReferences(Owners.controller(unit))
            .build());
    call.setSpec(spec);
    return new RestoreStep.Create(
        call,
        Optional.of(Awaited.of("waiting for GrpcCall %s to restore the data".formatted(name))));
  }
}
