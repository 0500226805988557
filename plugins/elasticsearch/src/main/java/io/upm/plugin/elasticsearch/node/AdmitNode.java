package io.upm.plugin.elasticsearch.node;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Writes the {@link StartPermit} that the topology has decided on. */
public final class AdmitNode implements AgentAction<AdmitNode.AdmitParameters> {
  public static final String NAME = "admit";

  /** The parameters of the action. */
  public record AdmitParameters(
      @JsonPropertyDescription("The id of the volume that this was decided for.") @NotBlank
          String volume,
      @JsonPropertyDescription("The zone of the Pod's node.")
          @NotNull
          @Pattern(regexp = "[A-Za-z0-9._-]+")
          String zone,
      @JsonPropertyDescription("Whether this node starts the cluster.")
          @NotNull
          @Pattern(regexp = "true|false")
          String bootstrap) {}

  @Override
  public ActionDescriptor<AdmitParameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, AdmitParameters.class, false, ActionDescriptor.Engine.ANY, false);
  }

  @Override
  public String description() {
    return "Lets a new node bootstrap or join the cluster, and sets its zone. The topology runs it.";
  }

  @Override
  public ActionResult run(AdmitParameters wanted, ActionContext context) {
    if (VolumeState.read(context.instance())
        .filter(volume -> volume.id().equals(wanted.volume()))
        .isEmpty()) {
      return new ActionResult("The unit has another volume now, so nothing was changed.", Map.of());
    }
    new StartPermit(wanted.zone(), Boolean.parseBoolean(wanted.bootstrap()))
        .write(context.instance());
    return new ActionResult("The node may start.", Map.of());
  }
}
