package io.upm.runtime.recovery;

import io.upm.api.BackupStatus;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Owners;
import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.api.RecoveryStatus.Phase;
import io.upm.api.UnitSet;
import io.upm.operations.DurationText;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.LogFlush;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.runtime.backup.LastWrite;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.steps.StepAttempts;
import io.upm.runtime.steps.StepAttempts.Done;
import io.upm.runtime.steps.StepAttempts.GivenUp;
import io.upm.runtime.steps.StepAttempts.Running;
import io.upm.runtime.steps.StepAttempts.State;
import io.upm.runtime.steps.Write;
import io.upm.runtime.steps.Write.Verb;
import io.upm.spi.action.RecoveryActions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides the next step of a Recovery. Has no side effects.
 *
 * <ol>
 *   <li>The status records a phase before any of its objects is created.
 *   <li>The running set's data are touched only after each ready unit has confirmed its disk space.
 *   <li>Success, failure, timeout and deletion all lead through the cleanup. The outcome is
 *       recorded before it, and the Recovery ends when nothing temporary is left.
 *   <li>A UnitSet that the Recovery doesn't own is neither used nor deleted.
 *   <li>An inspected server is rebuilt before its export, so no change of a user is loaded. It
 *       holds no other Recovery back until its own load is requested.
 *   <li>If the check says that the engine restores directly, each checked unit downloads its part
 *       instead, and there is no temporary set.
 * </ol>
 */
final class DecideRecovery {
  static final int MAX_ATTEMPTS = 7;
  static final Duration CHECK_TIMEOUT = Duration.ofMinutes(10);

  /** Building one large index reports no progress. */
  static final Duration PROGRESS_TIMEOUT = Duration.ofHours(6);

  static final Duration INSPECTION_TIMEOUT = Duration.ofHours(24);

  /** A server that isn't ready this long after a failed replay has lost its data. */
  static final Duration RESTART_TIMEOUT = Duration.ofMinutes(10);

  private static final int FLUSH_ATTEMPTS = 3;

  private static final String LOAD_STEP = "load";

  private final RecoveryObservation observed;
  private final Recovery recovery;
  private final RecoveryStatus status;
  private final RecoveryObjects objects;
  private final List<String> directUnits;
  private final RecoveryReport report;
  private final List<Write> writes = new ArrayList<>();

  private DecideRecovery(RecoveryObservation observed) {
    this.observed = observed;
    this.recovery = observed.recovery();
    this.status = RecoveryObservation.statusOf(recovery, observed.now());
    this.objects = new RecoveryObjects(recovery);
    this.directUnits = observed.directUnits();
    this.report = new RecoveryReport(recovery, observed.now(), !directUnits.isEmpty());
  }

  static RecoveryDecision decide(RecoveryObservation observed) {
    var decide = new DecideRecovery(observed);
    RecoveryStatus next = decide.nextStatus();
    return new RecoveryDecision(
        next, next.phase() == decide.status.phase() ? List.copyOf(decide.writes) : List.of());
  }

  /** Returns the status after the API server has permanently refused one of the objects. */
  static RecoveryStatus refused(RecoveryObservation observed, String cause) {
    return new DecideRecovery(observed).giveUp(cause);
  }

  private RecoveryStatus giveUp(String cause) {
    return status.phase() == Phase.CLEANING_UP
        ? report.ended(status, Optional.of(cause))
        : report.entering(Phase.CLEANING_UP, status.withFailure(cause));
  }

  private RecoveryStatus nextStatus() {
    RecoveryStatus next = status.phase() == Phase.CLEANING_UP ? cleanUp() : proceed();
    Duration timeout = status.phase() == Phase.CHECKING ? CHECK_TIMEOUT : PROGRESS_TIMEOUT;
    // A pending Recovery waits for another one. That has its own timeout, as an inspection has.
    boolean isStuck =
        next.phase() == status.phase()
            && status.phase() != Phase.PENDING
            && status.phase() != Phase.INSPECTING
            && writes.isEmpty()
            && lastProgress().plus(timeout).isBefore(observed.now());
    return isStuck
        ? giveUp(
            "There was no progress for %s in this step: %s"
                .formatted(DurationText.format(timeout), next.message()))
        : next;
  }

  private Instant lastProgress() {
    return Stream.concat(observed.calls().stream(), observed.temporary().restores().stream())
        .flatMap(call -> LastWrite.of(call).stream())
        .reduce(Instant.parse(status.since()), BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  private RecoveryStatus proceed() {
    UnitSet set = observed.set().orElse(null);
    if (recovery.isMarkedForDeletion()) {
      return giveUp("The recovery was cancelled.");
    }
    if (set == null) {
      return giveUp("UnitSet %s doesn't exist.".formatted(recovery.getSpec().unitSet()));
    }
    return switch (status.phase()) {
      case PENDING ->
          AccidentSearch.obstacle(set)
              .map(this::giveUp)
              .orElseGet(() -> enterInTurn(Phase.CHECKING));
      case CHECKING ->
          follow(checkSpace("check", set), _ -> report.entering(Phase.ARCHIVING, status));
      case ARCHIVING -> archiveLogs("flush", set).orElseGet(this::afterArchiving);
      case RESTORING -> restore(set);
      case INSPECTING -> lostTemporarySet().map(this::giveUp).orElseGet(this::inspect);
      case REPLAYING -> lostTemporarySet().map(this::giveUp).orElseGet(() -> replay(set));
      case EXPORTING -> directUnits.isEmpty() ? export(set) : download(set);
      case LOADING -> load(set);
      case CLEANING_UP, SUCCEEDED, FAILED -> status;
    };
  }

  private RecoveryStatus afterArchiving() {
    if (directUnits.isEmpty()) {
      return report.entering(Phase.RESTORING, status.withTemporarySet(objects.setName()));
    }
    return recovery.getSpec().holdsLoad()
        ? giveUp(
            "This engine recovers without a temporary set, so there is nothing to inspect. Omit spec.inspect.")
        : report.entering(Phase.EXPORTING, status);
  }

  /** Two loads could each pass the check, and fill a volume together. */
  private RecoveryStatus enterInTurn(Phase next) {
    Comparator<Recovery> oldestFirst =
        Comparator.comparing((Recovery one) -> one.getMetadata().getCreationTimestamp())
            .thenComparing(one -> one.getMetadata().getName());
    return observed.others().stream()
        .filter(other -> wantsToLoad(recovery) && wantsToLoad(other))
        .filter(other -> oldestFirst.compare(other, recovery) < 0 || !isQueued(other))
        .min(oldestFirst)
        .map(other ->
            report.running(
                status, "Recovery %s runs first".formatted(other.getMetadata().getName())))
        .orElseGet(() -> report.entering(next, status));
  }

  /** After a refused target, a Recovery waits for its user although spec.inspect may be false. */
  private static boolean wantsToLoad(Recovery one) {
    return !one.getSpec().holdsLoad() && !one.awaitsUser();
  }

  private boolean isQueued(Recovery other) {
    Phase phase = RecoveryObservation.statusOf(other, observed.now()).phase();
    return phase == Phase.PENDING || phase == Phase.INSPECTING;
  }

  /**
   * A primary with a full volume may not be ready, and a lost replica must not block a recovery.
   */
  private State checkSpace(String step, UnitSet set) {
    if (observed.primary().isEmpty()) {
      return attempts(step).decide(Optional.empty());
    }
    return onEachUnit(
        step,
        Stream.concat(observed.primary().stream(), observed.readyUnits().stream())
            .distinct()
            .toList(),
        unit -> objects.step(RecoveryActions.CHECK, set, unit));
  }

  /** The step runs on all units at once, and is done when it is on each. */
  private State onEachUnit(String step, List<String> units, Function<String, GrpcCallSpec> call) {
    State all = new Done(Map.of(), /* message= */ "");
    for (String unit : units) {
      String ordinal = unit.substring(unit.lastIndexOf('-') + 1);
      switch (attempts(step + ordinal).decide(Optional.of(call.apply(unit)))) {
        case GivenUp refusal -> {
          return refusal;
        }
        case Running running -> {
          writes.addAll(running.writes());
          all = new Running(running.detail(), List.of());
        }
        case Done _ -> {}
      }
    }
    return all;
  }

  /**
   * Returns the status while this runs. The replay also starts after a failure here, because the
   * archive may have the target.
   */
  private Optional<RecoveryStatus> archiveLogs(String step, UnitSet set) {
    Optional<String> primary = observed.readyPrimary();
    if (observed.logSchedule().isEmpty() || primary.isEmpty()) {
      State flush =
          new StepAttempts(observed.stepCalls(), step, FLUSH_ATTEMPTS)
              .decide(primary.map(_ -> LogFlush.flushCall(set).getSpec()));
      return flush instanceof Running running
          ? Optional.of(keepRunning(running))
          : Optional.empty();
    }
    if (observed.logBackup().isEmpty()) {
      writes.add(
          new Write(Verb.CREATE, objects.logBackup(observed.logSchedule().get(), primary.get())));
    }
    boolean isFinished =
        observed
            .logBackup()
            .map(backup -> backup.getStatus())
            .filter(BackupStatus::finished)
            .isPresent();
    return isFinished ? Optional.empty() : Optional.of(status);
  }

  private RecoveryStatus restore(UnitSet set) {
    TemporarySet temporary = observed.temporary();
    if (temporary.set().isEmpty() && temporary.hasNoData()) {
      writes.add(new Write(Verb.CREATE, objects.temporarySet(set)));
      return status;
    }
    Optional<String> failure =
        lostTemporarySet()
            .or(() -> temporary.whyInvalid().map("The temporary set is invalid: "::concat))
            .or(() ->
                temporary
                    .endedRestore()
                    .filter(call -> call.phase() != GrpcCallStatus.Phase.SUCCEEDED)
                    .map(call -> "The restore has failed: " + call.message()));
    if (failure.isPresent()) {
      return giveUp(failure.get());
    }
    return temporary.endedRestore().isPresent() && temporary.isReady()
        ? afterTargetReached()
        : report.running(status, temporary.progress(observed.now()));
  }

  private RecoveryStatus afterTargetReached() {
    RecoveryStatus reached =
        report.inspecting(status, recovery.getSpec().until(), /* refusal= */ Optional.empty());
    return recovery.getSpec().holdsLoad()
        ? reached
        : report.entering(Phase.EXPORTING, status.inspection() == null ? status : reached);
  }

  private RecoveryStatus inspect() {
    if (recovery.awaitsUser()) {
      return Instant.parse(inspection().expires()).isAfter(observed.now())
          ? status
          : giveUp(
              "The inspection has expired, because it was neither moved nor loaded for %s."
                  .formatted(DurationText.format(INSPECTION_TIMEOUT)));
    }
    return recovery.getSpec().holdsLoad() && !hasNewTarget()
        ? afterTargetReached()
        : enterInTurn(Phase.REPLAYING);
  }

  /** The spec can't change in this phase, so its generation tells one replay from the next. */
  private RecoveryStatus replay(UnitSet set) {
    long generation = recovery.getMetadata().getGeneration();
    StepAttempts replay = attempts("replay" + generation);
    Optional<RecoveryStatus> archiving =
        hasNewTarget() && !replay.hasStarted() && observed.readyPrimary().isPresent()
            ? archiveLogs("flush" + generation, set)
            : Optional.empty();
    if (archiving.isPresent()) {
      return archiving.get();
    }
    Optional<GrpcCallSpec> call = objects.replay(observed.temporary());
    if (call.isEmpty()) {
      return giveUp("The GrpcCall that restored %s was deleted.".formatted(objects.setName()));
    }
    boolean isReady = observed.temporary().isReady();
    return switch (replay.decide(call)) {
      case Running running -> keepRunning(running);
      case Done _ when isReady -> afterTargetReached();
      case GivenUp failed when isReady ->
          report.inspecting(status, inspection().until(), Optional.of(failed.cause()));
      case GivenUp failed when lastProgress().plus(RESTART_TIMEOUT).isBefore(observed.now()) ->
          giveUp(failed.cause());
      default -> report.running(status, observed.temporary().progress(observed.now()));
    };
  }

  private boolean hasNewTarget() {
    return !recovery.getSpec().until().equals(inspection().until());
  }

  private RecoveryStatus.InspectionStatus inspection() {
    return Objects.requireNonNull(status.inspection());
  }

  private RecoveryStatus export(UnitSet set) {
    Optional<String> lost = lostTemporarySet();
    if (lost.isPresent()) {
      return giveUp(lost.get());
    }
    return follow(
        attempts("export")
            .decide(Optional.of(objects.step(RecoveryActions.EXPORT, set, objects.unitName()))),
        values ->
            RecoveryCodec.decodeDump(values)
                .map(dump ->
                    new RecoveryStatus.DumpStatus(dump.location(), dump.digest(), dump.diskBytes()))
                .map(dump -> report.entering(Phase.LOADING, status.withDump(dump)))
                .orElseGet(() -> giveUp("The plugin has not reported its dump.")));
  }

  private RecoveryStatus download(UnitSet set) {
    return follow(
        onEachUnit(
            "download",
            directUnits,
            unit -> objects.step(RecoveryActions.DOWNLOAD, set, unit, directUnits)),
        _ -> report.entering(Phase.LOADING, status));
  }

  private RecoveryStatus load(UnitSet set) {
    deleteTemporarySet();
    StepAttempts load = attempts(LOAD_STEP);
    // A load that has started uses a part of the space already.
    State space =
        load.hasStarted() || !directUnits.isEmpty()
            ? new Done(Map.of(), /* message= */ "")
            : checkSpace("space", set);
    return follow(
        space instanceof Done ? load.decide(onPrimary(RecoveryActions.LOAD, set)) : space,
        values ->
            report.entering(
                Phase.CLEANING_UP, status.withRecovered(RecoveryReport.recovered(values))));
  }

  private RecoveryStatus cleanUp() {
    if (status.recovered() == null
        && attempts(LOAD_STEP).decide(Optional.empty()) instanceof Done late) {
      return status.withRecovered(RecoveryReport.recovered(late.values()));
    }
    observed.calls().stream()
        .filter(call ->
            !call.getSpec().action().equals(RecoveryActions.DISCARD) && !call.getSpec().cancelled())
        .filter(call -> call.getStatus() == null || !call.getStatus().ended())
        .forEach(call -> writes.add(new Write(Verb.CANCEL, call)));
    if (status.temporarySet() == null) {
      return discardDownloads();
    }
    deleteTemporarySet();
    boolean isSetGone =
        observed.temporary().set().isPresent()
            ? ownSet().isEmpty()
            : observed.temporary().hasNoData();
    // An unfinished export could upload again after the discard.
    if (!isSetGone && status.dump() == null) {
      return status;
    }
    State discard =
        observed
            .set()
            .map(set -> attempts("discard").decide(onPrimary(RecoveryActions.DISCARD, set)))
            .orElseGet(() -> new GivenUp("No unit is left that could delete the dump."));
    return switch (discard) {
      case Running running -> keepRunning(running);
      case GivenUp failed when isSetGone -> giveUp(failed.cause());
      case Done _ when isSetGone -> report.ended(status, Optional.empty());
      default -> report.running(status, "deleting UnitSet " + objects.setName());
    };
  }

  /** A unit that is down deletes its files by itself later. */
  private RecoveryStatus discardDownloads() {
    List<String> units = observed.readyUnitsWithDownloads();
    return observed
        .set()
        .map(set ->
            follow(
                onEachUnit(
                    "discard", units, unit -> objects.step(RecoveryActions.DISCARD, set, unit)),
                _ -> report.ended(status, Optional.empty())))
        .orElseGet(() -> report.ended(status, Optional.empty()));
  }

  private RecoveryStatus follow(
      State state, Function<Map<String, String>, RecoveryStatus> whenDone) {
    return switch (state) {
      case Running running -> keepRunning(running);
      case Done done -> whenDone.apply(done.values());
      case GivenUp failed -> giveUp(failed.cause());
    };
  }

  private RecoveryStatus keepRunning(Running running) {
    writes.addAll(running.writes());
    return report.running(status, running.detail());
  }

  private StepAttempts attempts(String step) {
    return new StepAttempts(observed.stepCalls(), step, MAX_ATTEMPTS);
  }

  private Optional<GrpcCallSpec> onPrimary(String action, UnitSet set) {
    return observed.readyPrimary().map(unit -> objects.step(action, set, unit));
  }

  private Optional<UnitSet> ownSet() {
    return observed.temporary().set().filter(set -> Owners.controls(recovery, set));
  }

  private Optional<String> lostTemporarySet() {
    return ownSet().filter(set -> !set.isMarkedForDeletion()).isPresent()
        ? Optional.empty()
        : Optional.of(
            "The temporary UnitSet %s was deleted or replaced.".formatted(objects.setName()));
  }

  private void deleteTemporarySet() {
    ownSet()
        .filter(set -> !set.isMarkedForDeletion())
        .ifPresent(set -> writes.add(new Write(Verb.DELETE, set)));
  }
}
