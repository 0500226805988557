package io.upm.cli.importing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.DurationText;
import io.upm.operations.Fields;
import io.upm.operations.operation.ActionCall;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.records.capability.ImportCodec.Step;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs import actions on a UnitSet's current primary, and shows their progress. */
final class ImportCalls {
  private static final String LABEL = "upm.io/import";

  /** The calls that change something are kept for a day, as a record. */
  private static final int RECORD_TTL_SECONDS = 86_400;

  private static final int QUERY_TTL_SECONDS = 60;

  private final KubernetesClient client;
  private final UnitSet set;
  private final PrintWriter progress;
  private final Duration timeout;
  private final long deadline;

  ImportCalls(KubernetesClient client, UnitSet set, PrintWriter progress, Duration timeout) {
    this.client = client;
    this.set = set;
    this.progress = progress;
    this.timeout = timeout;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /**
   * Runs the action of a step.
   *
   * @throws CliException if it fails, or doesn't end in time
   */
  GrpcCallStatus run(Step step, Secret secret, ObjectNode options) throws InterruptedException {
    return await(
        create(
            step,
            ImportSecret.value(secret, ImportSecret.ID),
            ImportSecret.parameters(secret).setAll(options),
            new GrpcCallSpec.SecretReference(secret.getMetadata().getName())));
  }

  /** Runs the action {@code import-file}, which needs no Secret. */
  GrpcCallStatus runForFile(ObjectNode parameters) throws InterruptedException {
    return await(create(Step.FILE, parameters.path(ImportSecret.ID).asText(), parameters, null));
  }

  /**
   * Returns the import's calls that have not ended, such as a copy that an earlier command started.
   */
  List<GrpcCall> unfinished(Secret secret) {
    return all(secret)
        .filter(call -> call.getStatus() == null || !call.getStatus().ended())
        .toList();
  }

  /** Returns the result of a cutover that has succeeded, perhaps after its command had ended. */
  Optional<GrpcCallStatus> successfulCutover(Secret secret) {
    return all(secret)
        .filter(call -> call.getSpec().action().equals(Step.CUTOVER.action()))
        .map(GrpcCall::getStatus)
        .filter(status -> status != null && status.result() == GrpcCallStatus.Result.SUCCESS)
        .findFirst();
  }

  private Stream<GrpcCall> all(Secret secret) {
    return client
        .resources(GrpcCall.class)
        .inNamespace(set.getMetadata().getNamespace())
        .withLabel(LABEL, ImportSecret.value(secret, ImportSecret.ID))
        .list()
        .getItems()
        .stream();
  }

  void cancel(GrpcCall call) {
    client
        .resource(call)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
  }

  GrpcCallStatus await(GrpcCall call) throws InterruptedException {
    Poller.Result<GrpcCall> result =
        new Poller(new GrowingPause(), progress)
            .pollUntilDone(remaining(), () -> checkProgress(client.resource(call).require()));
    if (!result.done()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "timed out after %s. GrpcCall %s continues. To follow it, run: %s"
              .formatted(DurationText.format(timeout), call.getMetadata().getName(), command("")));
    }
    GrpcCallStatus status = result.value().getStatus();
    if (ActionCall.isUnknownAction(status)) {
      throw unsupported(call);
    }
    if (status.result() != GrpcCallStatus.Result.SUCCESS) {
      throw new CliException(ExitCodes.FAILURE, Fields.text(status.message()));
    }
    return status;
  }

  /** Returns how much of the command's timeout is left. */
  Duration remaining() {
    return Duration.ofNanos(deadline - System.nanoTime());
  }

  /** Returns the command line for this UnitSet, with options. */
  String command(String options) {
    return "upm import %s -n %s %s"
        .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace(), options)
        .strip();
  }

  private static Poller.Result<GrpcCall> checkProgress(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || status.ended()) {
      return new Poller.Result<>(call, status != null, "");
    }
    if (status.waitingFor() != null) {
      return Poller.Result.blocked(
          call, "until the import can continue", Fields.text(status.message()));
    }
    GrpcCallStatus.ProgressStatus done = status.progress();
    Integer percent = done == null ? null : done.percent();
    boolean isNews = !call.getSpec().action().equals(Step.STATUS.action());
    return new Poller.Result<>(
        call,
        false,
        isNews
            ? (Fields.text(status.message()).isBlank() ? "in progress" : status.message())
                + (percent == null ? "" : " (%d %%)".formatted(percent / 10 * 10))
            : "");
  }

  private GrpcCall create(
      Step step, String id, ObjectNode parameters, GrpcCallSpec.@Nullable SecretReference secret) {
    boolean isFirst = step == Step.CHECK || parameters.path("step").asText().equals("prepare");
    Unit primary = isFirst ? unitForCheck() : primary();
    boolean isQuery = step == Step.STATUS || step == Step.CHECK;
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName("%s-%s-".formatted(set.getMetadata().getName(), step.action()))
            .withNamespace(set.getMetadata().getNamespace())
            .addToLabels(LABEL, id)
            .withOwnerReferences(ImportSecret.owner(set))
            .build());
    call.setSpec(
        new GrpcCallSpec(
            primary.getMetadata().getName(),
            EngineContainer.of(primary).map(EngineContainer::type).orElse(""),
            step.action(),
            parameters,
            secret,
            isQuery ? QUERY_TTL_SECONDS : RECORD_TTL_SECONDS,
            null,
            null,
            null));
    try {
      return client.resource(call).create();
    } catch (KubernetesClientException e) {
      if (ActionCall.isUnknownAction(e)) {
        throw unsupported(call);
      }
      throw e;
    }
  }

  /** A ready set may have no single primary. Its plugin then says why it can't import. */
  private Unit unitForCheck() {
    boolean ready =
        set.getStatus() != null
            && Conditions.isTrue(set.getStatus().conditions(), ConditionTypes.READY);
    return ready ? readTarget().preferredUnit() : primary();
  }

  private Target readTarget() {
    return new TargetReader(client, set.getMetadata().getNamespace())
        .find("unitset/" + set.getMetadata().getName());
  }

  Unit primary() {
    String name = set.getMetadata().getName();
    Target target = readTarget();
    return target.units().stream()
        .filter(unit -> target.units().size() == 1 || target.isPrimary(unit))
        .findFirst()
        .orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                "UnitSet %1$s has no primary. To see why, run: upm status %1$s -n %2$s"
                    .formatted(name, target.namespace())));
  }

  private static CliException unsupported(GrpcCall call) {
    return unsupported(
        call.getSpec().type(),
        call.getSpec().action().equals(Step.FILE.action()) ? "a file" : "another server");
  }

  static CliException unsupported(String engine, String source) {
    return new CliException(
        ExitCodes.FAILURE,
        "the %1$s plugin can't import from %2$s. To list its actions, run: upm explain %1$s"
            .formatted(engine, source));
  }
}
