package io.upm.acceptance.standby;

import io.upm.api.GrpcCallStatus;
import io.upm.spi.PluginException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A GrpcCall, which runs one action in one Pod. */
final class ModelCall {
  private final VirtualTime time;
  private final String name;
  private final BooleanSupplier isPodGone;
  private GrpcCallStatus.Phase phase = GrpcCallStatus.Phase.RUNNING;
  private Map<String, String> values = Map.of();
  private String message = "it has not ended";

  ModelCall(VirtualTime time, String name, BooleanSupplier isPodGone) {
    this.time = time;
    this.name = name;
    this.isPodGone = isPodGone;
  }

  void run(Supplier<Map<String, String>> action) {
    try {
      values = action.get();
      phase = GrpcCallStatus.Phase.SUCCEEDED;
    } catch (PluginException e) {
      phase = GrpcCallStatus.Phase.FAILED;
      message = String.valueOf(e.getMessage());
      time.note("%s fails: %s", name, message);
    }
  }

  GrpcCallStatus status() {
    if (!phase.isTerminal() && isPodGone.getAsBoolean()) {
      phase = GrpcCallStatus.Phase.FAILED;
    }
    return new GrpcCallStatus(
        null, phase, null, message, null, null, null, null, null, null, values, List.of(), null,
        List.of());
  }
}
