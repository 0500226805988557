package io.upm.operations.status;

import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.ProgressStatus;
import io.upm.operations.Fields;
import io.upm.operations.StatusView.CallRow;
import io.upm.spi.action.RecoveryActions;
import java.util.Comparator;
import java.util.List;

/** Builds the status rows for pending and running GrpcCalls. It does no I/O. */
final class CallRows {
  private CallRows() {}

  static List<CallRow> of(List<GrpcCall> calls) {
    return calls.stream()
        .filter(call -> !call.getSpec().action().equals(RecoveryActions.LIST_ACCIDENTS))
        .filter(call -> call.getStatus() == null || !call.getStatus().ended())
        .sorted(
            Comparator.comparing((GrpcCall call) -> call.getMetadata().getCreationTimestamp())
                .thenComparing(call -> call.getMetadata().getName()))
        .map(CallRows::row)
        .toList();
  }

  private static CallRow row(GrpcCall call) {
    GrpcCallSpec spec = call.getSpec();
    GrpcCallStatus status = call.getStatus();
    ProgressStatus progress = status == null ? null : status.progress();
    return new CallRow(
        call.getMetadata().getName(),
        spec.targetUnit(),
        spec.action(),
        status != null && status.phase() == GrpcCallStatus.Phase.RUNNING,
        progress == null ? null : progress.percent(),
        progress == null ? null : progress.secondsLeft(),
        status == null ? "" : Fields.text(status.message()));
  }
}
