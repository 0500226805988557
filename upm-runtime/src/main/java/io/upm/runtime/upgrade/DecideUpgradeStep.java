package io.upm.runtime.upgrade;

import io.upm.api.Names;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.runtime.steps.StepAttempts.Done;
import io.upm.runtime.steps.StepAttempts.Running;
import io.upm.runtime.steps.StepAttempts.State;
import io.upm.runtime.steps.Write;
import io.upm.runtime.topology.ClientRoute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides the next step of an Upgrade. {@link DecideCopy} and {@link DecideMove} have the usual
 * phases, and this class a lost set, a deletion and the cleanup. Has no side effects.
 *
 * <ol>
 *   <li>The status records an epoch before any of its calls is created.
 *   <li>Each end leads through the cleanup, which never deletes the writer.
 *   <li>A UnitSet that the Upgrade hasn't created is neither used nor deleted.
 * </ol>
 */
record DecideUpgradeStep(UpgradeSteps steps) {
  static final String CANCELLED = "The upgrade was cancelled.";

  private static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(10);

  /**
   * The next status, and the writes that precede it.
   *
   * @param route where the set's clients go, according to the stored status
   */
  record UpgradeDecision(
      UpgradeProgressStatus status, List<Write> writes, Optional<ClientRoute> route) {}

  static UpgradeDecision decide(UpgradeObservation observed) {
    var steps = new UpgradeSteps(observed);
    UpgradeProgressStatus next = new DecideUpgradeStep(steps).nextStatus();
    var writes =
        new ArrayList<Write>(next.epoch() == steps.status.epoch() ? steps.writes : List.of());
    // Clients wait during a pause, so old calls are deleted afterwards.
    String current = steps.objects.callPrefix(steps.status.epoch()) + "-";
    observed.calls().stream()
        .filter(call -> !next.phase().pausesWrites() && !steps.status.phase().pausesWrites())
        .filter(call ->
            !call.getMetadata().getName().startsWith(current) && !call.isMarkedForDeletion())
        .forEach(call -> writes.add(new Write(Write.Verb.DELETE, call)));
    return new UpgradeDecision(new UpgradeReport(observed).complete(next), writes, route(steps));
  }

  /** Returns the status after the API server has permanently refused a write. */
  static UpgradeProgressStatus refused(UpgradeObservation observed, String cause) {
    var steps = new UpgradeSteps(observed);
    return new UpgradeReport(observed)
        .complete(buildsCopy(steps.status.phase()) ? steps.giveUp(cause) : steps.stay(cause));
  }

  private static Optional<ClientRoute> route(UpgradeSteps steps) {
    Phase phase = steps.status.phase();
    return Optional.of(new ClientRoute(steps.status.writer(), phase.pausesWrites()))
        .filter(_ -> !steps.upgrade.rehearses() && phase != Phase.CHECKING && !phase.isTerminal());
  }

  private static boolean buildsCopy(Phase phase) {
    return phase.compareTo(Phase.EXPANDING) <= 0;
  }

  private UpgradeProgressStatus nextStatus() {
    UpgradeObservation observed = steps.observed;
    Phase phase = steps.status.phase();
    if (steps.upgrade.getStatus() == null) {
      return steps.enter(Phase.CHECKING);
    }
    if (phase == Phase.CLEANING_UP) {
      return cleanUp();
    }
    Optional<UpgradeSide> copy = observed.copy().filter(side -> !side.set().isMarkedForDeletion());
    UpgradeSide original = observed.original().orElse(null);
    if (original == null) {
      return withOneSet(copy.filter(_ -> copyWrites()), steps.upgrade.getSpec().unitSet());
    }
    if (!buildsCopy(phase)) {
      return copy.map(side -> new DecideMove(steps, original, side).decide())
          .orElseGet(() -> withoutCopy(original));
    }
    if (steps.upgrade.isMarkedForDeletion()) {
      return phase == Phase.REHEARSED ? steps.enter(Phase.CLEANING_UP) : steps.giveUp(CANCELLED);
    }
    return observed
        .engine()
        .map(engine -> new DecideCopy(steps, original, engine).decide())
        .orElseGet(() ->
            steps.stay("the plugin of %s is not active yet".formatted(original.spec().type())));
  }

  private UpgradeProgressStatus withoutCopy(UpgradeSide original) {
    if (!copyWrites()) {
      return withOneSet(Optional.of(original), steps.upgrade.copyName());
    }
    Map<String, String> annotations = steps.upgrade.getMetadata().getAnnotations();
    if ("true".equals(annotations.get(Names.ANNOTATION_ALLOW_DATA_LOSS))
        && steps.observed.temporary().set().isEmpty()) {
      return steps.enter(Phase.OPENING, next -> next.writer = original.name());
    }
    return steps.stay(
        ("UnitSet %1$s took the writes, but was deleted. %2$s may lack the last of them, and stays fenced."
                + " To open it anyway, run: kubectl annotate upgrade %2$s -n %3$s %4$s=true")
            .formatted(
                steps.upgrade.copyName(),
                original.name(),
                steps.upgrade.getMetadata().getNamespace(),
                Names.ANNOTATION_ALLOW_DATA_LOSS));
  }

  /** A move may have fenced the writer, so it is opened before the cleanup. */
  private UpgradeProgressStatus withOneSet(Optional<UpgradeSide> writer, String lost) {
    Phase phase = steps.status.phase();
    if (writer.isEmpty() || !phase.pausesWrites()) {
      return steps.giveUp("UnitSet %s doesn't exist.".formatted(lost));
    }
    return phase == Phase.OPENING
        ? DecideMove.open(steps, writer.get())
        : steps.enter(Phase.OPENING);
  }

  /** The copy's subscriptions use the writer's slots, so it is deleted first. */
  private UpgradeProgressStatus cleanUp() {
    UpgradeObservation observed = steps.observed;
    Optional<UpgradeSide> copy = observed.copy();
    if (!copyWrites() && copy.isPresent()) {
      delete(copy.get());
      return steps.stay("deleting UnitSet " + copy.get().name());
    }
    boolean hasStarted = steps.status.fromVersion() != null;
    if (!copyWrites()
        && hasStarted
        && observed.temporary().set().isEmpty()
        && !observed.temporary().hasNoData()) {
      return steps.stay("deleting the volumes of " + steps.upgrade.copyName());
    }
    Optional<UpgradeSide> writer =
        (copyWrites() ? copy : observed.original())
            .filter(_ -> hasStarted && !steps.upgrade.rehearses());
    return steps.after(
        writer.map(this::cleanUpUnits).orElse(new Done(Map.of(), "")),
        _ -> steps.enter(steps.status.failure() == null ? Phase.SUCCEEDED : Phase.FAILED),
        cause -> steps.repeatAfter(CLEANUP_INTERVAL, cause));
  }

  private void delete(UpgradeSide copy) {
    if (copy.spec().refusesDeletion()) {
      steps.write(Write.Verb.UPDATE, steps.objects.unprotected(copy));
    } else if (!copy.set().isMarkedForDeletion()) {
      steps.write(Write.Verb.DELETE, copy.set());
    }
  }

  /** Returns the first unit's state that is not done. */
  private State cleanUpUnits(UpgradeSide writer) {
    if (writer.primary().isEmpty()) {
      return new Running("%s has no ready primary yet".formatted(writer.name()), List.of());
    }
    List<State> states =
        IntStream.range(0, writer.spec().units())
            .mapToObj(ordinal ->
                steps.call(
                    "cleanup" + ordinal,
                    writer,
                    steps.objects.step(
                        Action.CLEAN_UP,
                        writer,
                        Names.unit(writer.name(), ordinal),
                        Optional.empty(),
                        writer),
                    /* maxAttempts= */ 1))
            .toList();
    return states.stream()
        .filter(state -> !(state instanceof Done))
        .findFirst()
        .orElse(states.getFirst());
  }

  private boolean copyWrites() {
    return steps.status.writer().equals(steps.upgrade.copyName());
  }
}
