package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.runtime.topology.history.FailoverRecordWriter;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Builds the GrpcCalls that run actions in a topology's Pods, and describes their progress. Has no
 * side effects.
 *
 * @param owner the topology object
 * @param epoch the current epoch of its memory
 */
record NodeCalls(HasMetadata owner, long epoch) {

  private static final int UID_DIGITS = 8;

  /** The number of retries after transient failures. */
  private static final int RETRIES = 3;

  /**
   * How many successful calls of earlier epochs are kept, which is the same as for FailoverRecords.
   */
  static final int HISTORY_LIMIT = FailoverRecordWriter.HISTORY_LIMIT;

  /** The limit for all successful calls, including those of the current epoch. */
  private static final int HARD_LIMIT = 10 * HISTORY_LIMIT;

  /** This can be long, because the end of a call triggers a reconciliation. */
  private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

  /**
   * How long after a call's end its effect may still be unobserved. The agent reports it with its
   * next probe, and the decision may be based on an earlier observation.
   */
  private static final Duration EFFECT_GRACE_PERIOD = Duration.ofSeconds(15);

  /** Builds the call for a request. Its name is deterministic, so creating it is idempotent. */
  GrpcCall call(Decision.Call requested, String engine) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    requested.parameters().forEach(parameters::put);
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withName(name(requested))
            .withNamespace(owner.getMetadata().getNamespace())
            .withLabels(
                Map.of(
                    "app.kubernetes.io/managed-by",
                    "upm-runtime",
                    TopologyServices.LABEL_KIND,
                    owner.getKind(),
                    TopologyServices.LABEL_NAME,
                    owner.getMetadata().getName(),
                    Names.LABEL_EPOCH,
                    String.valueOf(epoch)))
            .withOwnerReferences(Owners.controller(owner))
            .build());
    call.setSpec(
        new GrpcCallSpec(
            requested.node(),
            engine,
            requested.action(),
            parameters,
            null,
            null,
            null,
            RETRIES,
            null,
            true));
    return call;
  }

  String name(Decision.Call requested) {
    return "%s-%s-%d-%s"
        .formatted(
            requested.node(),
            requested.purpose(),
            epoch,
            owner.getMetadata().getUid().substring(0, UID_DIGITS));
  }

  /**
   * Finds a call that does the same as the requested one: the call of that name, or one with the
   * same unit and action that is running, or is pending at the same epoch.
   */
  static Optional<GrpcCall> findEquivalent(List<GrpcCall> calls, GrpcCall requested) {
    String name = requested.getMetadata().getName();
    return calls.stream()
        .filter(call -> call.getMetadata().getName().equals(name))
        .findFirst()
        .or(() ->
            calls.stream()
                .filter(call ->
                    isRunning(call) || !isFinished(call) && epoch(call).equals(epoch(requested)))
                .filter(
                    call -> call.getSpec().targetUnit().equals(requested.getSpec().targetUnit()))
                .filter(call -> call.getSpec().action().equals(requested.getSpec().action()))
                .findFirst());
  }

  /**
   * Returns the calls of earlier epochs that haven't started. They must be cancelled, because their
   * target may have become the primary since.
   */
  List<GrpcCall> outdatedCalls(List<GrpcCall> calls) {
    return calls.stream()
        .filter(call -> !isFinished(call) && !isRunning(call) && !call.getSpec().cancelled())
        .filter(call -> !String.valueOf(epoch).equals(epoch(call)))
        .toList();
  }

  /**
   * Returns the oldest successful call if there are too many, as each crash of a primary leaves one
   * behind. Failed calls are kept for the user. Calls of the current epoch prevent their action
   * from being repeated, so they are only pruned beyond the hard limit.
   */
  Optional<GrpcCall> nextToPrune(List<GrpcCall> calls) {
    List<GrpcCall> succeeded =
        calls.stream()
            .filter(call -> call.getStatus() != null)
            .filter(call -> call.getStatus().result() == GrpcCallStatus.Result.SUCCESS)
            .filter(call -> call.getMetadata().getDeletionTimestamp() == null)
            .sorted(Comparator.comparing(call -> call.getMetadata().getCreationTimestamp()))
            .toList();
    List<GrpcCall> earlier =
        succeeded.stream().filter(call -> !String.valueOf(epoch).equals(epoch(call))).toList();
    if (succeeded.size() > HARD_LIMIT) {
      return Optional.of(succeeded.getFirst());
    }
    return earlier.size() > HISTORY_LIMIT ? Optional.of(earlier.getFirst()) : Optional.empty();
  }

  private static String epoch(GrpcCall call) {
    return Objects.requireNonNullElse(call.getMetadata().getLabels().get(Names.LABEL_EPOCH), "");
  }

  /** Returns a wait for the first unfinished call, or empty if all have finished. */
  static Optional<WaitFor> waitForUnfinished(List<GrpcCall> calls, Instant now) {
    return calls.stream()
        .filter(call -> !isFinished(call))
        .findFirst()
        .map(call -> waitFor(call, now));
  }

  /** Describes what the topology waits for, given the state of a call. */
  static WaitFor waitFor(GrpcCall call, Instant now) {
    String name = call.getMetadata().getName();
    GrpcCallSpec spec = call.getSpec();
    GrpcCallStatus status = call.getStatus();
    String action = "%s of %s".formatted(spec.action(), spec.targetUnit());
    if (!isFinished(call)) {
      return new WaitFor(
          "%s has finished (GrpcCall %s)".formatted(action, name),
          now.plus(RECHECK_INTERVAL),
          "wait: " + progress(status));
    }
    boolean succeeded = status != null && status.result() == GrpcCallStatus.Result.SUCCESS;
    Optional<Instant> graceEnd =
        succeeded ? endOf(status).map(end -> end.plus(EFFECT_GRACE_PERIOD)) : Optional.empty();
    if (graceEnd.filter(now::isBefore).isPresent()) {
      return new WaitFor(
          "the effect of %s is visible (GrpcCall %s)".formatted(action, name),
          graceEnd.get(),
          "wait: the call has just finished");
    }
    return new WaitFor(
        "you delete GrpcCall %s, which %s"
            .formatted(
                name,
                succeeded
                    ? "succeeded, but its effect is gone"
                    : "failed: " + (status == null ? "" : status.message())),
        now.plus(RECHECK_INTERVAL),
        "find the cause, then run the action again: kubectl delete grpccall " + name);
  }

  private static Optional<Instant> endOf(GrpcCallStatus status) {
    return Optional.ofNullable(status.completionTime()).map(Instant::parse);
  }

  static boolean isRunning(GrpcCall call) {
    return call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.RUNNING;
  }

  private static boolean isFinished(GrpcCall call) {
    return call.getStatus() != null && call.getStatus().ended();
  }

  /** Rounds down to tens of percent, to limit the number of status writes. */
  private static String progress(GrpcCallStatus status) {
    if (status == null || status.phase() == null) {
      return "the call is about to start";
    }
    String message = status.message() == null ? "" : status.message();
    return status.progress() == null || status.progress().percent() == null
        ? message
        : "%d %% done; %s".formatted(status.progress().percent() / 10 * 10, message);
  }
}
