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
 * Builds the GrpcCalls that run actions in a topology's Pods, and describes their progress. Pure.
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
  static final int KEPT = RecordShelf.KEPT;

  /** The limit for all successful calls, including those of the current epoch. */
  private static final int MOST = 10 * KEPT;

  /** This can be long, because the end of a call triggers a reconciliation. */
  private static final Duration LOOK = Duration.ofMinutes(1);

  /**
   * How long after a call's end its effect may still be unobserved. The agent reports it with its
   * next probe, and the decision may be based on an earlier observation.
   */
  private static final Duration SEEN = Duration.ofSeconds(15);

  /** Builds the call for a request. Its name is deterministic, so creating it is idempotent. */
  GrpcCall call(Decision.Call wanted, String engine) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    wanted.parameters().forEach(parameters::put);
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withName(name(wanted))
            .withNamespace(owner.getMetadata().getNamespace())
            .withLabels(
                Map.of(
                    "app.kubernetes.io/managed-by",
                    "upm-runtime",
                    Children.LABEL_KIND,
                    owner.getKind(),
                    Children.LABEL_NAME,
                    owner.getMetadata().getName(),
                    Names.LABEL_EPOCH,
                    String.valueOf(epoch)))
            .withOwnerReferences(Owners.controller(owner))
            .build());
    call.setSpec(
        new GrpcCallSpec(
            wanted.node(),
            engine,
            wanted.action(),
            parameters,
            null,
            null,
            null,
            RETRIES,
            null,
            true));
    return call;
  }

  private String name(Decision.Call wanted) {
    return "%s-%s-%d-%s"
        .formatted(
            wanted.node(),
            wanted.purpose(),
            epoch,
            owner.getMetadata().getUid().substring(0, UID_DIGITS));
  }

  /**
   * Finds a call that does the same as the requested one: the call of that name, or one with the
   * same unit and action that is running, or is pending at the same epoch.
   */
  static Optional<GrpcCall> same(List<GrpcCall> calls, GrpcCall wanted) {
    String name = wanted.getMetadata().getName();
    return calls.stream()
        .filter(call -> call.getMetadata().getName().equals(name))
        .findFirst()
        .or(() ->
            calls.stream()
                .filter(call -> begun(call) || !ended(call) && epoch(call).equals(epoch(wanted)))
                .filter(call -> call.getSpec().targetUnit().equals(wanted.getSpec().targetUnit()))
                .filter(call -> call.getSpec().action().equals(wanted.getSpec().action()))
                .findFirst());
  }

  /**
   * Returns the calls of earlier epochs that haven't started. They must be cancelled, because their
   * target may have become the primary since.
   */
  List<GrpcCall> outdated(List<GrpcCall> calls) {
    return calls.stream()
        .filter(call -> !ended(call) && !begun(call) && !call.getSpec().cancelled())
        .filter(call -> !String.valueOf(epoch).equals(epoch(call)))
        .toList();
  }

  /**
   * Returns the oldest successful call if there are too many, as each crash of a primary leaves one
   * behind. Failed calls are kept for the user. Calls of the current epoch prevent their action
   * from being repeated, so they are only pruned beyond the hard limit.
   */
  Optional<GrpcCall> surplus(List<GrpcCall> calls) {
    List<GrpcCall> done =
        calls.stream()
            .filter(call -> call.getStatus() != null)
            .filter(call -> call.getStatus().result() == GrpcCallStatus.Result.SUCCESS)
            .filter(call -> call.getMetadata().getDeletionTimestamp() == null)
            .sorted(Comparator.comparing(call -> call.getMetadata().getCreationTimestamp()))
            .toList();
    List<GrpcCall> former =
        done.stream().filter(call -> !String.valueOf(epoch).equals(epoch(call))).toList();
    if (done.size() > MOST) {
      return Optional.of(done.getFirst());
    }
    return former.size() > KEPT ? Optional.of(former.getFirst()) : Optional.empty();
  }

  private static String epoch(GrpcCall call) {
    return Objects.requireNonNullElse(call.getMetadata().getLabels().get(Names.LABEL_EPOCH), "");
  }

  /** Returns a wait for the first unfinished call, or empty if all have finished. */
  static Optional<WaitFor> underWay(List<GrpcCall> calls, Instant now) {
    return calls.stream().filter(call -> !ended(call)).findFirst().map(call -> awaited(call, now));
  }

  /** Describes what the topology waits for, given the state of a call. */
  static WaitFor awaited(GrpcCall call, Instant now) {
    String name = call.getMetadata().getName();
    GrpcCallSpec spec = call.getSpec();
    GrpcCallStatus status = call.getStatus();
    String what = "%s of %s".formatted(spec.action(), spec.targetUnit());
    if (!ended(call)) {
      return new WaitFor(
          "%s has finished (GrpcCall %s)".formatted(what, name),
          now.plus(LOOK),
          "wait: " + progress(status));
    }
    boolean done = status != null && status.result() == GrpcCallStatus.Result.SUCCESS;
    Optional<Instant> seen = done ? endOf(status).map(end -> end.plus(SEEN)) : Optional.empty();
    if (seen.filter(now::isBefore).isPresent()) {
      return new WaitFor(
          "the effect of %s is visible (GrpcCall %s)".formatted(what, name),
          seen.get(),
          "wait: the call has just finished");
    }
    return new WaitFor(
        "you delete GrpcCall %s, which %s"
            .formatted(
                name,
                done
                    ? "succeeded, but its effect is gone"
                    : "failed: " + (status == null ? "" : status.message())),
        now.plus(LOOK),
        "find the cause, then run the action again: kubectl delete grpccall " + name);
  }

  private static Optional<Instant> endOf(GrpcCallStatus status) {
    return Optional.ofNullable(status.completionTime()).map(Instant::parse);
  }

  private static boolean begun(GrpcCall call) {
    return call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.RUNNING;
  }

  private static boolean ended(GrpcCall call) {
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
