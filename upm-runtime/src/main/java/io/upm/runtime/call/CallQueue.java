package io.upm.runtime.call;

import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.FormerOperator;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Calls that have not ended, by Unit: one at a time, the oldest first.
 *
 * <p>While the oldest can't begin, a topology's calls pass it and those behind it, because they may
 * be what starts the engine that it waits for. They pass no call that can begin: that may be a
 * backup of data which the topology is about to replace. A call that waits for current data holds
 * up no other, because that may be the one that repairs the unit.
 */
final class CallQueue {
  private static final String OPEN = "open";
  private static final Comparator<GrpcCall> OLDEST_FIRST =
      Comparator.comparing((GrpcCall call) -> call.getMetadata().getCreationTimestamp())
          .thenComparing(call -> call.getMetadata().getName());

  private final IndexerResourceCache<GrpcCall> calls;
  private final Predicate<GrpcCall> cannotBegin;

  /**
   * @param cannotBegin whether a call can't begin although it is its turn
   */
  CallQueue(IndexerResourceCache<GrpcCall> calls, Predicate<GrpcCall> cannotBegin) {
    this.cannotBegin = cannotBegin;
    this.calls = calls;
    calls.addIndexer(OPEN, CallQueue::openFor);
  }

  /** Those for a Unit. One that is being updated may be missing. */
  List<GrpcCall> of(UnitKey unit) {
    return calls.byIndex(OPEN, unit.toString()).stream().sorted(OLDEST_FIRST).toList();
  }

  /**
   * The call that another one has to wait for. That there is none is only believed when it isn't
   * among all calls either, as an index may miss one for a moment (fabric8's issue 7265).
   */
  Optional<GrpcCall> before(GrpcCall call) {
    UnitKey unit = unitOf(call);
    return ahead(call, of(unit))
        .or(() ->
            ahead(
                call,
                calls
                    .list(unit.namespace(), other -> openFor(other).contains(unit.toString()))
                    .sorted(OLDEST_FIRST)
                    .toList()));
  }

  private Optional<GrpcCall> ahead(GrpcCall call, List<GrpcCall> open) {
    Optional<GrpcCall> running =
        open.stream()
            .filter(other -> OLDEST_FIRST.compare(other, call) != 0 && isRunning(other))
            .findFirst();
    if (running.isPresent()) {
      return running;
    }
    List<GrpcCall> older =
        open.stream()
            .filter(other -> OLDEST_FIRST.compare(other, call) < 0)
            .filter(other -> !(needsCurrentData(other) && cannotBegin.test(other)))
            .toList();
    boolean passes = isOfTopology(call) && !older.isEmpty() && cannotBegin.test(older.getFirst());
    return older.stream().filter(other -> !passes || isOfTopology(other)).findFirst();
  }

  static boolean isRunning(GrpcCall call) {
    return call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.RUNNING;
  }

  static boolean needsCurrentData(GrpcCall call) {
    Map<String, String> annotations = call.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(Names.ANNOTATION_CURRENT_DATA);
  }

  private static boolean isOfTopology(GrpcCall call) {
    Map<String, String> labels = call.getMetadata().getLabels();
    return labels != null && labels.containsKey(Names.LABEL_TOPOLOGY_KIND);
  }

  /** The Unit that a call is for, unless it has ended: agents tell often, and calls may be many. */
  private static List<String> openFor(GrpcCall call) {
    boolean open =
        call.getSpec() != null
            && call.getMetadata().getDeletionTimestamp() == null
            && !FormerOperator.hasBegun(call)
            && (call.getStatus() == null || !call.getStatus().ended());
    return open ? List.of(unitOf(call).toString()) : List.of();
  }

  static UnitKey unitOf(GrpcCall call) {
    return new UnitKey(
        call.getMetadata().getNamespace(),
        call.getSpec() == null ? "" : call.getSpec().targetUnit());
  }
}
