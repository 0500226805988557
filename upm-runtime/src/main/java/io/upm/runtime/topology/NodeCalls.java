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
 * The GrpcCalls by which a topology has actions done beside its nodes, and what is said of them.
 * Pure.
 *
 * @param owner the topology object
 * @param epoch that its memory is at
 */
record NodeCalls(HasMetadata owner, long epoch) {

  private static final int UID_DIGITS = 8;

  /** Attempts after failures that may pass. */
  private static final int RETRIES = 3;

  /** So many that were done stay to be looked at, as many as records of who took writes. */
  static final int KEPT = RecordShelf.KEPT;

  /** Of the present epoch, too. */
  private static final int MOST = 10 * KEPT;

  /** Nothing but the call's end changes anything, and that wakes the loop. */
  private static final Duration LOOK = Duration.ofMinutes(1);

  /**
   * Until then after its end, what a call did may not have been seen yet: the agent tells of it
   * with its next probe, and the decision may be one about a look from before.
   */
  private static final Duration SEEN = Duration.ofSeconds(15);

  /** The one call for what is wanted: whoever makes it again finds it there. */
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
   * The call that does what another one is to do: that one itself, or one that runs already, or is
   * about to at the same epoch.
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
   * Those that were wanted at an earlier epoch and have not begun: who takes writes may be another
   * node by now, and this might be the one that they are about.
   */
  List<GrpcCall> outdated(List<GrpcCall> calls) {
    return calls.stream()
        .filter(call -> !ended(call) && !begun(call) && !call.getSpec().cancelled())
        .filter(call -> !String.valueOf(epoch).equals(epoch(call)))
        .toList();
  }

  /**
   * The oldest of those that were done, one at a time: a source that is killed now and then leaves
   * one each time. Those that failed wait for the user; and those of the present epoch keep what
   * they did from being done again, unless there are very many.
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

  /** What is awaited of the calls that go on; empty when none does. */
  static Optional<WaitFor> underWay(List<GrpcCall> calls, Instant now) {
    return calls.stream().filter(call -> !ended(call)).findFirst().map(call -> awaited(call, now));
  }

  /** What is awaited of a call. */
  static WaitFor awaited(GrpcCall call, Instant now) {
    String name = call.getMetadata().getName();
    GrpcCallSpec spec = call.getSpec();
    GrpcCallStatus status = call.getStatus();
    String what = "%s of %s".formatted(spec.action(), spec.targetUnit());
    if (!ended(call)) {
      return new WaitFor(
          "%s has ended, which GrpcCall %s does".formatted(what, name),
          now.plus(LOOK),
          "nothing to do: " + progress(status));
    }
    boolean done = status != null && status.result() == GrpcCallStatus.Result.SUCCESS;
    Optional<Instant> seen = done ? endOf(status).map(end -> end.plus(SEEN)) : Optional.empty();
    if (seen.filter(now::isBefore).isPresent()) {
      return new WaitFor(
          "what %s did is seen, which GrpcCall %s has done".formatted(what, name),
          seen.get(),
          "nothing to do: it has just ended");
    }
    return new WaitFor(
        "GrpcCall %s is deleted by you: it %s"
            .formatted(
                name,
                done
                    ? "is done, but its effect is gone"
                    : "failed: " + (status == null ? "" : status.message())),
        now.plus(LOOK),
        "look at why, then have it done once more: kubectl delete grpccall " + name);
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

  /** In tens of percent: status is not written for less. */
  private static String progress(GrpcCallStatus status) {
    if (status == null || status.phase() == null) {
      return "it is about to begin";
    }
    String message = status.message() == null ? "" : status.message();
    return status.progress() == null || status.progress().percent() == null
        ? message
        : "%d %% are done; %s".formatted(status.progress().percent() / 10 * 10, message);
  }
}
