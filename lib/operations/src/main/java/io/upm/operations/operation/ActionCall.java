package io.upm.operations.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.operations.Fields;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Builds and tracks the GrpcCall of {@code upm run}. It does no I/O. */
public final class ActionCall {
  /** A finished call is kept for this long, so that its result can still be read. */
  private static final Duration TIME_TO_LIVE = Duration.ofDays(1);

  private static final int PERCENT_STEP = 5;
  private static final int MAX_PREFIX_LENGTH = 50;

  /**
   * What the user asked for.
   *
   * @param secret the Secret with the action's passwords and keys
   * @param stopEngine whether the engine may be stopped for the action
   */
  public record Request(
      String action, JsonNode parameters, Optional<String> secret, boolean stopEngine) {}

  private ActionCall() {}

  public static GrpcCall of(Unit unit, Request request) {
    String unitName = unit.getMetadata().getName();
    String prefix =
        (unitName + "-" + request.action()).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName(
                prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH)) + "-")
            .withNamespace(unit.getMetadata().getNamespace())
            .build());
    call.setSpec(
        new GrpcCallSpec(
            unitName,
            EngineContainer.of(unit).map(EngineContainer::type).orElse(""),
            request.action(),
            request.parameters(),
            request.secret().map(GrpcCallSpec.SecretReference::new).orElse(null),
            Math.toIntExact(TIME_TO_LIVE.toSeconds()),
            /* deadlineSeconds= */ null,
            /* retries= */ null,
            /* cancel= */ null,
            request.stopEngine() ? Boolean.TRUE : null));
    return call;
  }

  /** The call is done when it has ended, with whatever result. */
  public static Poller.Result<GrpcCall> checkProgress(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || status.ended()) {
      return new Poller.Result<>(call, status != null, "");
    }
    UnitStatus.WaitingFor waiting = status.waitingFor();
    if (waiting != null) {
      String unblock = Fields.text(waiting.unblock());
      return Poller.Result.blocked(
          call,
          "until the action can run",
          waiting.predicate() + (unblock.isEmpty() ? "" : " (" + unblock + ")"));
    }
    GrpcCallStatus.ProgressStatus progress = status.progress();
    Integer percent = progress == null ? null : progress.percent();
    return new Poller.Result<>(
        call,
        false,
        (percent == null ? "" : percent / PERCENT_STEP * PERCENT_STEP + " %, ")
            + Fields.text(status.message()));
  }

  /** Whether the webhook has refused a call because the plugin lacks its action. */
  public static boolean isUnknownAction(KubernetesClientException refusal) {
    return refusal.getStatus() != null
        && refusal.getStatus().getDetails() != null
        && refusal.getStatus().getDetails().getCauses().stream()
            .anyMatch(cause -> "spec.action".equals(cause.getField()));
  }

  /** Whether a call has failed because the plugin lacks its action. */
  public static boolean isUnknownAction(GrpcCallStatus status) {
    return status.conditions().stream()
        .anyMatch(one -> GrpcCallStatus.UNKNOWN_ACTION.equals(one.getReason()));
  }
}
