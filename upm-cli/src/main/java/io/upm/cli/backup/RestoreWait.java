package io.upm.cli.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.ProgressStatus;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSet;
import io.upm.cli.status.ReadyWait;
import io.upm.cli.support.ChangeSignal;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.BackupText;
import io.upm.view.DurationText;
import io.upm.view.Snapshot;
import io.upm.view.operation.Poller;
import io.upm.view.status.ClusterReader;
import io.upm.view.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the restore of a new UnitSet's first unit, and then waits until the set is ready. */
record RestoreWait(KubernetesClient client, UnitSet set, PrintWriter progress) {
  private static final long MIN_BYTES_PER_SECOND = 10_000;

  /**
   * Returns the restore's result message.
   *
   * @throws CliException if the restore fails or the timeout expires
   */
  String await(Duration timeout) throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    String name = set.getMetadata().getName();
    String namespace = set.getMetadata().getNamespace();
    Poller.Result<Optional<GrpcCallStatus>> restored;
    try (var changes = new ChangeSignal(client, namespace)) {
      restored = new Poller(changes, progress).pollUntilDone(timeout, this::check);
    }
    GrpcCallStatus result =
        restored.value().filter(GrpcCallStatus::ended).orElseThrow(() -> timedOut(timeout));
    if (result.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      throw new CliException(
          ExitCodes.FAILURE,
          "the restore failed: %s%nUnitSet %s stays empty. Run upm restore again, with another --until or --backup if needed."
              .formatted(result.message(), name));
    }
    Snapshot last =
        new ReadyWait(client, new ClusterReader(client), progress)
            .await(namespace, name, Duration.between(Instant.now(), deadline));
    if (!last.found() || !StatusAssembly.assemble(last).readyDespiteWarnings()) {
      throw timedOut(timeout);
    }
    return String.valueOf(result.message());
  }

  /** Returns the calls that restore the first unit as the set's spec says now. */
  Stream<GrpcCall> calls() {
    RestoreFromSpec from = set.getSpec().restoreFrom();
    return client
        .resources(GrpcCall.class)
        .inNamespace(set.getMetadata().getNamespace())
        .withLabel(Names.LABEL_RESTORES, Names.unit(set.getMetadata().getName(), 0))
        .list()
        .getItems()
        .stream()
        .filter(call -> !call.isMarkedForDeletion())
        .filter(call ->
            from != null
                && (from.backup() != null
                    || from.parameterTree().equals(call.getSpec().parameterTree())));
  }

  /** Returns the call that has failed to restore the first unit. */
  Optional<GrpcCall> failedCall() {
    return calls()
        .filter(call ->
            call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.FAILED)
        .findFirst();
  }

  private Poller.Result<Optional<GrpcCallStatus>> check() {
    Optional<GrpcCallStatus> status = calls().findFirst().map(GrpcCall::getStatus);
    boolean ended = status.filter(GrpcCallStatus::ended).isPresent();
    return new Poller.Result<>(
        status,
        ended,
        ended
            ? ""
            : status
                .map(call -> progressText(call.message(), call.progress()))
                .orElseGet(this::beforeRestore));
  }

  private String beforeRestore() {
    return Optional.ofNullable(client.resource(set).get())
        .map(UnitSet::getStatus)
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
        .filter(valid -> Conditions.FALSE.equals(valid.getStatus()))
        .map(Condition::getMessage)
        .orElse("the first unit is starting");
  }

  static String progressText(@Nullable String message, @Nullable ProgressStatus progress) {
    String step = Objects.requireNonNullElse(message, "").replaceFirst("^waiting ", "");
    long done = progress == null ? 0 : Objects.requireNonNullElse(progress.done(), 0L);
    long total = progress == null ? 0 : Objects.requireNonNullElse(progress.total(), 0L);
    if (total > 0) {
      return "%s (%d%%%s)"
          .formatted(
              step, Math.min(100, 100 * done / total), speed(Objects.requireNonNull(progress)));
    }
    return done > 0 ? "%s (%s)".formatted(step, BackupText.size(done)) : step;
  }

  /** Progress has no unit. A small rate counts files or tables, and is left out. */
  private static String speed(ProgressStatus progress) {
    return Optional.ofNullable(progress.perSecond())
            .filter(rate -> rate > MIN_BYTES_PER_SECOND)
            .map(rate -> ", " + BackupText.size(rate) + "/s")
            .orElse("")
        + Optional.ofNullable(progress.secondsLeft())
            .filter(seconds -> seconds > 0)
            .map(seconds ->
                ", about %s left".formatted(DurationText.format(Duration.ofSeconds(seconds))))
            .orElse("");
  }

  private CliException timedOut(Duration timeout) {
    return new CliException(
        ExitCodes.FAILURE,
        "timed out after %s. The restore continues; to follow it, run: upm status %s -n %s --wait 1h"
            .formatted(
                DurationText.format(timeout),
                set.getMetadata().getName(),
                set.getMetadata().getNamespace()));
  }
}
