package io.upm.cli.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.ProgressStatus;
import io.upm.api.UnitSet;
import io.upm.cli.status.ReadyWait;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.operations.DurationText;
import io.upm.operations.SizeText;
import io.upm.operations.operation.Poller;
import io.upm.operations.planner.RestoreTarget;
import io.upm.operations.status.ClusterReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows the restore of a new UnitSet's first unit, and then waits until the set is ready. */
record RestoreWait(PlanRunner runner, RestoreTarget target) {
  private static final long MIN_BYTES_PER_SECOND = 10_000;

  /**
   * Returns the restore's result message.
   *
   * @throws CliException if the restore fails or the timeout expires
   */
  String await(Duration timeout) throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    String name = target.name();
    String follow = "upm status %s --wait 1h".formatted(name);
    GrpcCallStatus result = runner.await(timeout, follow, this::check).orElseThrow();
    if (result.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the restore failed: %s%nUnitSet %s stays empty. Run upm restore again, with another --until or --backup if needed."
              .formatted(result.message(), name));
    }
    var reader = new ClusterReader(runner.cluster().client());
    runner.await(
        Duration.between(Instant.now(), deadline),
        follow,
        ReadyWait.check(name, () -> reader.read(runner.cluster().namespace(), name)));
    return String.valueOf(result.message());
  }

  private Poller.Result<Optional<GrpcCallStatus>> check() {
    UnitSet set = runner.cluster().require(UnitSet.class, target.name());
    Optional<GrpcCallStatus> status =
        target.calls(set.getSpec().restoreFrom()).findFirst().map(GrpcCall::getStatus);
    boolean ended = status.filter(GrpcCallStatus::ended).isPresent();
    return new Poller.Result<>(
        status,
        ended,
        ended
            ? ""
            : status
                .map(call -> progressText(call.message(), call.progress()))
                .orElseGet(() -> beforeRestore(set)));
  }

  private static String beforeRestore(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
        .filter(valid -> Conditions.FALSE.equals(valid.getStatus()))
        .map(Condition::getMessage)
        .orElse("the first unit is starting");
  }

  static String progressText(@Nullable String message, @Nullable ProgressStatus progress) {
    String step = Objects.requireNonNullElse(message, "").replaceFirst("^waiting ", "");
    long done = progress == null ? 0 : Objects.requireNonNullElse(progress.done(), 0L);
    long total = progress == null ? 0 : Objects.requireNonNullElse(progress.total(), 0L);
    if (step.isBlank() && (total > 0 || done > 0)) {
      step = "in progress";
    }
    if (total > 0) {
      return "%s (%d%%%s)"
          .formatted(
              step, Math.min(100, 100 * done / total), speed(Objects.requireNonNull(progress)));
    }
    return done > 0 ? "%s (%s)".formatted(step, SizeText.format(done)) : step;
  }

  /** Progress has no unit. A small rate counts files or tables, and is left out. */
  private static String speed(ProgressStatus progress) {
    return Optional.ofNullable(progress.perSecond())
            .filter(rate -> rate > MIN_BYTES_PER_SECOND)
            .map(rate -> ", " + SizeText.format(rate) + "/s")
            .orElse("")
        + Optional.ofNullable(progress.secondsLeft())
            .filter(seconds -> seconds > 0)
            .map(seconds ->
                ", about %s left".formatted(DurationText.format(Duration.ofSeconds(seconds))))
            .orElse("");
  }
}
