package io.upm.operations.operation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import io.upm.spi.action.ActionDescriptor;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Builds and tracks the GrpcCall that re-clones a unit from another one. It does no I/O. */
public final class Rebuild {
  private Rebuild() {}

  /**
   * Builds the clone call.
   *
   * @param engine the unit's engine
   * @param from the donor; empty to choose a ready replica
   * @throws ViewException if the unit is the primary, or there is no donor
   */
  public static GrpcCall cloneCall(
      TopologyProgress progress, String engine, String unit, String from) {
    GenericKubernetesResource topology = progress.topology();
    if (unit.equals(Fields.text(Fields.at(topology, "status", "source")))) {
      throw ViewException.remediedBy(
          "switchover",
          "%s is the primary and can't be rebuilt.".formatted(unit),
          "Switch over first: upm switchover %s --to UNIT"
              .formatted(topology.getMetadata().getName()));
    }
    String donor = from.isEmpty() ? chooseDonor(progress, unit) : from;
    var parameters = JsonNodeFactory.instance.objectNode();
    parameters.put(ActionDescriptor.DONOR, donor).put(ActionDescriptor.OVERWRITE, "true");
    var call = new GrpcCall();
    call.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName(unit + "-rebuild-")
            .withNamespace(topology.getMetadata().getNamespace())
            .build());
    call.setSpec(
        new GrpcCallSpec(
            unit, engine, ActionDescriptor.CLONE, parameters, null, null, null, null, null, true));
    return call;
  }

  /** Explains the webhook's rejection of the action, and returns any other rejection unchanged. */
  public static RuntimeException explainRefusal(GrpcCall call, KubernetesClientException refusal) {
    return ActionCall.isUnknownAction(refusal) ? unknownAction(call) : refusal;
  }

  private static ViewException unknownAction(GrpcCall call) {
    GrpcCallSpec spec = call.getSpec();
    return new ViewException(
        ViewException.Kind.REFUSED,
        ("%s can't be rebuilt: the %s plugin has no action \"%s\" to copy the data"
                + " of another unit. Nothing was changed. To list its actions, run: upm"
                + " explain %s")
            .formatted(spec.targetUnit(), spec.type(), spec.action(), spec.type()));
  }

  /** The rebuild is done when the call has succeeded and the unit is ready again. */
  public static Poller.Result<GrpcCall> checkProgress(
      GrpcCall call, GenericKubernetesResource topology) {
    GrpcCallStatus status = call.getStatus();
    String unit = call.getSpec().targetUnit();
    if (status == null || status.phase() == null) {
      return new Poller.Result<>(call, false, "the rebuild is about to start");
    }
    if (!status.ended()) {
      GrpcCallStatus.ProgressStatus progress = status.progress();
      Integer percent = progress == null ? null : progress.percent();
      return new Poller.Result<>(
          call,
          false,
          (percent == null ? "" : percent / 5 * 5 + " %, ") + Fields.text(status.message()));
    }
    if (status.result() != GrpcCallStatus.Result.SUCCESS) {
      // Without the runtime's webhook, an unknown action is only rejected at this point.
      if (ActionCall.isUnknownAction(status)) {
        throw unknownAction(call);
      }
      throw new ViewException(
          ViewException.Kind.REFUSED, "%s was not rebuilt: %s".formatted(unit, status.message()));
    }
    Map<?, ?> node =
        Fields.entries(Fields.at(topology, "status", "topology")).getOrDefault(unit, Map.of());
    boolean ready = Boolean.TRUE.equals(node.get("ready"));
    return new Poller.Result<>(
        call,
        ready,
        ready
            ? unit + " is ready again"
            : "the data has been copied, and %s is starting".formatted(unit));
  }

  /**
   * Prefers a ready replica, because copying causes load, and falls back to the source. Being named
   * as the source in status is not enough: it may have come back without its data.
   */
  private static String chooseDonor(TopologyProgress progress, String unit) {
    GenericKubernetesResource topology = progress.topology();
    String source = Fields.text(Fields.at(topology, "status", "source"));
    return Fields.entries(Fields.at(topology, "status", "topology")).entrySet().stream()
        .filter(node -> !node.getKey().equals(unit))
        .filter(node -> Boolean.TRUE.equals(node.getValue().get("ready")))
        .map(Map.Entry::getKey)
        .min(Comparator.comparing(source::equals))
        .or(() -> Optional.of(source).filter(progress::servesWrites))
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.REFUSED,
                ("%s can't be rebuilt: no other unit of %s is ready or accepts writes. If"
                        + " you know which unit has the data, specify it with --from")
                    .formatted(unit, topology.getMetadata().getName()),
                "%s can't be rebuilt, because no other unit is ready or accepts writes. If you know which unit has the data, choose it as the unit to copy from."
                    .formatted(unit)));
  }
}
