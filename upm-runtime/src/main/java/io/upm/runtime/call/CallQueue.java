package io.upm.runtime.call;

import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.host.plugin.ConcurrentActions;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.LegacyOperator;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Orders the unfinished calls of each Unit: one at a time, oldest first.
 *
 * <p>While the oldest call is blocked, a topology's calls overtake it and those behind it, because
 * they may start the engine that it is waiting for. They never overtake a call that can start,
 * which may be a backup of data that the topology is about to replace. A call that waits for
 * current data blocks no other call, because the other one may repair the unit.
 */
final class CallQueue {
  private static final String OPEN = "open";
  private static final Comparator<GrpcCall> OLDEST_FIRST =
      Comparator.comparing((GrpcCall call) -> call.getMetadata().getCreationTimestamp())
          .thenComparing(call -> call.getMetadata().getName());

  private final IndexerResourceCache<GrpcCall> calls;
  private final Predicate<GrpcCall> isBlocked;

  /**
   * @param isBlocked whether a call cannot start although it is next
   */
  CallQueue(IndexerResourceCache<GrpcCall> calls, Predicate<GrpcCall> isBlocked) {
    this.isBlocked = isBlocked;
    this.calls = calls;
    calls.addIndexer(OPEN, CallQueue::indexKeys);
  }

  /** Returns a Unit's unfinished calls. A call that is being updated may be missing. */
  List<GrpcCall> of(UnitKey unit) {
    return calls.byIndex(OPEN, unit.toString()).stream().sorted(OLDEST_FIRST).toList();
  }

  /**
   * Returns the call that this one must wait for. An empty result is confirmed against all calls,
   * because an index can briefly miss one (fabric8 issue 7265).
   */
  Optional<GrpcCall> blockingCall(GrpcCall call) {
    UnitKey unit = unitOf(call);
    return findBlockingCall(call, of(unit))
        .or(() ->
            findBlockingCall(
                call,
                calls
                    .list(unit.namespace(), other -> indexKeys(other).contains(unit.toString()))
                    .sorted(OLDEST_FIRST)
                    .toList()));
  }

  private Optional<GrpcCall> findBlockingCall(GrpcCall call, List<GrpcCall> all) {
    if (skipsQueue(call)) {
      return Optional.empty();
    }
    List<GrpcCall> open = all.stream().filter(other -> !skipsQueue(other)).toList();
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
            .filter(other -> !(needsCurrentData(other) && isBlocked.test(other)))
            .toList();
    boolean overtakes =
        isFromTopology(call) && !older.isEmpty() && isBlocked.test(older.getFirst());
    return older.stream().filter(other -> !overtakes || isFromTopology(other)).findFirst();
  }

  static boolean isRunning(GrpcCall call) {
    return call.getStatus() != null && call.getStatus().phase() == GrpcCallStatus.Phase.RUNNING;
  }

  static boolean needsCurrentData(GrpcCall call) {
    Map<String, String> annotations = call.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(Names.ANNOTATION_CURRENT_DATA);
  }

  static boolean isFromTopology(GrpcCall call) {
    Map<String, String> labels = call.getMetadata().getLabels();
    return labels != null && labels.containsKey(Names.LABEL_TOPOLOGY_KIND);
  }

  /**
   * Indexes an unfinished call by its Unit, because agents report often and there may be many
   * calls.
   */
  private static List<String> indexKeys(GrpcCall call) {
    boolean open =
        call.getSpec() != null
            && call.getMetadata().getDeletionTimestamp() == null
            && !LegacyOperator.hasStarted(call)
            && (isRunning(call) || call.exceededLimit().isEmpty())
            && (call.getStatus() == null || !call.getStatus().ended());
    return open ? List.of(unitOf(call).toString()) : List.of();
  }

  static UnitKey unitOf(GrpcCall call) {
    return new UnitKey(
        call.getMetadata().getNamespace(),
        call.getSpec() == null ? "" : call.getSpec().targetUnit());
  }

  private static boolean skipsQueue(GrpcCall call) {
    return call.getSpec() != null && ConcurrentActions.includes(call.getSpec().action());
  }
}
