package io.upm.runtime.upgrade;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Draft;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.runtime.steps.StepAttempts;
import io.upm.runtime.steps.StepAttempts.Done;
import io.upm.runtime.steps.StepAttempts.GivenUp;
import io.upm.runtime.steps.StepAttempts.Running;
import io.upm.runtime.steps.StepAttempts.State;
import io.upm.runtime.steps.StepCalls;
import io.upm.runtime.steps.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the decisions of an Upgrade's phases share: its calls, its writes and its next status. */
final class UpgradeSteps {
  static final int MAX_ATTEMPTS = 7;

  final UpgradeObservation observed;
  final Upgrade upgrade;
  final UpgradeProgressStatus status;
  final UpgradeObjects objects;
  final List<Write> writes = new ArrayList<>();

  UpgradeSteps(UpgradeObservation observed) {
    this.observed = observed;
    this.upgrade = observed.upgrade();
    this.status = UpgradeObservation.statusOf(upgrade, observed.now());
    this.objects = new UpgradeObjects(upgrade);
  }

  UpgradeProgressStatus enter(Phase phase) {
    return enter(phase, _ -> {});
  }

  /** Each entry begins an epoch, also into the same phase, whose calls then run again. */
  UpgradeProgressStatus enter(Phase phase, Consumer<Draft> change) {
    return status.with(next -> {
      next.phase = phase;
      next.epoch = status.epoch() + 1;
      next.since = phase == status.phase() ? status.since() : observed.now().toString();
      next.message = "";
      change.accept(next);
    });
  }

  /** Stays in the phase. {@link UpgradeReport} puts the phase's own text before the detail. */
  UpgradeProgressStatus stay(String detail) {
    return status.with(next -> next.message = detail);
  }

  /** Only for the time before the first move of the writes, or while the original has them. */
  UpgradeProgressStatus giveUp(String cause) {
    return enter(Phase.CLEANING_UP, next -> next.failure = cause);
  }

  Duration age() {
    return Duration.between(Instant.parse(status.since()), observed.now());
  }

  /** Whether this long has passed since the last call of the epoch ended. */
  boolean hasRested(Duration pause) {
    return observed.calls().stream()
        .flatMap(call -> Stream.ofNullable(call.getStatus()))
        .flatMap(call -> Stream.ofNullable(call.completionTime()))
        .allMatch(time -> !Instant.parse(time).plus(pause).isAfter(observed.now()));
  }

  void write(Write.Verb verb, HasMetadata object) {
    writes.add(new Write(verb, object));
  }

  /** Runs a step of the capability on a set's primary. */
  State run(Action action, UpgradeSide side, Optional<UpgradeSide> peer, int maxAttempts) {
    return call(
        action.name().toLowerCase(Locale.ROOT).replace("_", ""),
        side,
        side.primary()
            .flatMap(
                unit -> objects.step(action, side, unit, peer, observed.original().orElse(side))),
        maxAttempts);
  }

  State call(String step, UpgradeSide side, Optional<GrpcCallSpec> call, int maxAttempts) {
    var calls =
        new StepCalls(
            objects.callPrefix(status.epoch()),
            objects::callMetadata,
            observed.calls(),
            side.name(),
            observed.now());
    State state = new StepAttempts(calls, step, maxAttempts).decide(call);
    if (state instanceof Running running) {
      writes.addAll(running.writes());
    }
    return state;
  }

  UpgradeProgressStatus after(
      State state,
      Function<Done, UpgradeProgressStatus> whenDone,
      Function<String, UpgradeProgressStatus> whenFailed) {
    return switch (state) {
      case Running running -> stay(running.detail());
      case Done done -> whenDone.apply(done);
      case GivenUp failed -> whenFailed.apply(failed.cause());
    };
  }

  /** Shows the failure of a step that has to succeed, and repeats that step after a pause. */
  UpgradeProgressStatus repeatAfter(Duration pause, String cause) {
    return hasRested(pause) ? enter(status.phase(), next -> next.message = cause) : stay(cause);
  }
}
