package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitStatus.WaitingFor;
import io.upm.runtime.backup.BackupDecision.Blocker;
import io.upm.runtime.backup.BackupView.Candidate;
import io.upm.spi.action.BackupDescriptor;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the status of a Backup. Has no side effects. */
final class BackupReport {
  static final String COMPLETE = "Complete";
  static final String FAILED = "Failed";
  static final String VERIFIED = ConditionTypes.VERIFIED;

  /** The result values that have their own status field. */
  private static final Set<String> FIELDS =
      Set.of(BackupDescriptor.LOCATION, BackupDescriptor.BYTES, BackupDescriptor.STORED_BYTES);

  private final BackupView view;
  private final BackupDecision decision;
  private final @Nullable BackupStatus last;

  private BackupReport(BackupView view, BackupDecision decision) {
    this.view = view;
    this.decision = decision;
    this.last = view.status();
  }

  /** Returns the conditions whose changes produce an Event. */
  static Set<String> eventConditions() {
    return Set.of(COMPLETE, FAILED, VERIFIED);
  }

  static BackupStatus status(BackupView view, BackupDecision decision) {
    var report = new BackupReport(view, decision);
    BackupStatus last = report.last;
    return last != null && last.finished() ? report.afterCompletion(last) : report.inProgress();
  }

  /** The facts of a finished backup never change. Only its phase and message do. */
  private BackupStatus afterCompletion(BackupStatus known) {
    return new BackupStatus(
        view.backup().getMetadata().getGeneration(),
        decision.phase(),
        decision.message(),
        known.unit(),
        known.call(),
        known.plugin(),
        known.engineVersion(),
        known.startTime(),
        known.completionTime(),
        known.volumesCreationTime(),
        known.location(),
        known.bytes(),
        known.storedBytes(),
        known.values(),
        known.progress(),
        waiting(),
        known.trial(),
        known.conditions());
  }

  private BackupStatus inProgress() {
    Optional<GrpcCall> call = view.backupCall();
    Optional<GrpcCallStatus> callStatus = call.map(GrpcCall::getStatus);
    Map<String, String> values =
        decision.phase() == Phase.SUCCEEDED
            ? callStatus.map(GrpcCallStatus::values).orElse(Map.of())
            : Map.of();
    return new BackupStatus(
        view.backup().getMetadata().getGeneration(),
        decision.phase(),
        decision.message(),
        call.map(one -> one.getSpec().targetUnit())
            .or(() -> decision.unit().map(Candidate::name))
            .orElse(last == null ? null : last.unit()),
        call.map(one -> one.getMetadata().getName())
            .or(() -> decision.unit().map(unit -> BackupCalls.backupCallName(view.backup())))
            .orElse(last == null ? null : last.call()),
        callStatus.map(GrpcCallStatus::plugin).orElse(last == null ? null : last.plugin()),
        engineVersion(),
        callStatus.map(GrpcCallStatus::startTime).orElse(last == null ? null : last.startTime()),
        completion(callStatus),
        null,
        values.get(BackupDescriptor.LOCATION),
        number(values.get(BackupDescriptor.BYTES)),
        number(values.get(BackupDescriptor.STORED_BYTES)),
        others(values),
        callStatus.map(GrpcCallStatus::progress).orElse(last == null ? null : last.progress()),
        waiting(),
        null,
        conditions(view.backup(), decision.phase(), decision.message(), view.now()));
  }

  /** Returns the Unit's engine version at the time of the backup. */
  private @Nullable String engineVersion() {
    return decision
        .unit()
        .map(Candidate::version)
        .or(() -> Optional.ofNullable(last).map(BackupStatus::engineVersion))
        .or(() ->
            view.backupCall()
                .map(call -> call.getSpec().targetUnit())
                .flatMap(target ->
                    view.units().stream().filter(unit -> unit.name().equals(target)).findFirst())
                .map(Candidate::version))
        .orElse(null);
  }

  private @Nullable String completion(Optional<GrpcCallStatus> callStatus) {
    return decision.phase().isOver()
        ? callStatus
            .map(GrpcCallStatus::completionTime)
            .orElseGet(() -> Conditions.time(view.now()))
        : null;
  }

  private static Map<String, String> others(Map<String, String> values) {
    var others = new TreeMap<>(values);
    others.keySet().removeAll(FIELDS);
    return others;
  }

  private static @Nullable Long number(@Nullable String text) {
    return text != null && text.matches("\\d{1,18}") ? Long.valueOf(text) : null;
  }

  private @Nullable WaitingFor waiting() {
    return decision.blocker().map(this::waiting).orElse(null);
  }

  private WaitingFor waiting(Blocker blocker) {
    WaitingFor before = last == null ? null : last.waitingFor();
    return new WaitingFor(
        blocker.predicate(),
        before != null && before.predicate().equals(blocker.predicate())
            ? before.since()
            : Conditions.time(view.now()),
        blocker.unblock());
  }

  /** Like a Job, a Backup has no conditions until it has finished. */
  static List<Condition> conditions(Backup backup, Phase phase, String message, Instant now) {
    if (!phase.isOver()) {
      return List.of();
    }
    DesiredCondition end =
        phase == Phase.FAILED
            ? DesiredCondition.is(FAILED, "Failed", message)
            : DesiredCondition.is(COMPLETE, "Succeeded", message);
    return Conditions.merge(List.of(), List.of(end), backup.getMetadata().getGeneration(), now);
  }
}
