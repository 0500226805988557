package io.upm.view.operation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.spi.action.ActionDescriptor;
import io.upm.view.Fields;
import io.upm.view.ViewException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** How a unit gets its data anew from another one. Pure. */
public final class Rebuild {
  private Rebuild() {}

  /**
   * The call that does it.
   *
   * @param engine of the unit
   * @param from the unit that is copied; empty for the one that serves and takes no writes
   * @throws ViewException when that would lose data, or there is nobody to copy
   */
  public static GrpcCall call(TopologyProgress progress, String engine, String unit, String from) {
    GenericKubernetesResource topology = progress.topology();
    if (unit.equals(Fields.text(Fields.at(topology, "status", "source")))) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s takes the writes, so others are made from it: upm switchover %s --to UNIT first"
              .formatted(unit, topology.getMetadata().getName()));
    }
    String donor = from.isEmpty() ? donor(progress, unit) : from;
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

  /** Explains the webhook's refusal of the action, and returns any other refusal unchanged. */
  public static RuntimeException explainRefusal(GrpcCall call, KubernetesClientException refusal) {
    StatusDetails details = refusal.getStatus() == null ? null : refusal.getStatus().getDetails();
    return details != null
            && details.getCauses().stream()
                .anyMatch(cause -> "spec.action".equals(cause.getField()))
        ? unknownAction(call)
        : refusal;
  }

  private static ViewException unknownAction(GrpcCall call) {
    GrpcCallSpec spec = call.getSpec();
    return new ViewException(
        ViewException.Kind.REFUSED,
        ("%s can't be rebuilt: the plugin of %s has no action \"%s\", which gives a unit"
                + " the data of another one; nothing was changed. What it has: upm explain %s")
            .formatted(spec.targetUnit(), spec.type(), spec.action(), spec.type()));
  }

  /** Done when the data are there and the unit serves with them. */
  public static Patience.Look<GrpcCall> look(GrpcCall call, GenericKubernetesResource topology) {
    GrpcCallStatus status = call.getStatus();
    String unit = call.getSpec().targetUnit();
    if (status == null || status.phase() == null) {
      return new Patience.Look<>(call, false, "it is about to begin");
    }
    if (!status.ended()) {
      GrpcCallStatus.ProgressStatus progress = status.progress();
      Integer percent = progress == null ? null : progress.percent();
      return new Patience.Look<>(
          call,
          false,
          (percent == null ? "" : percent / 5 * 5 + " %, ") + Fields.text(status.message()));
    }
    if (status.result() != GrpcCallStatus.Result.SUCCESS) {
      // Without the runtime's webhook it is refused only now.
      if (status.conditions().stream()
          .anyMatch(one -> GrpcCallStatus.UNKNOWN_ACTION.equals(one.getReason()))) {
        throw unknownAction(call);
      }
      throw new ViewException(
          ViewException.Kind.REFUSED, "%s was not rebuilt: %s".formatted(unit, status.message()));
    }
    Map<?, ?> node =
        Fields.entries(Fields.at(topology, "status", "topology")).getOrDefault(unit, Map.of());
    boolean serves = Boolean.TRUE.equals(node.get("ready"));
    return new Patience.Look<>(
        call,
        serves,
        serves
            ? unit + " serves again"
            : "the data are there; %s starts with them".formatted(unit));
  }

  /**
   * A ready replica if there is one, because copying causes load; else the source. A source that is
   * only named in status is not enough: it may have come back without its data.
   */
  private static String donor(TopologyProgress progress, String unit) {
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
                ("%s can't be rebuilt: no other unit of %s is ready or takes writes. If you know which"
                        + " unit has the data, name it with --from")
                    .formatted(unit, topology.getMetadata().getName())));
  }
}
