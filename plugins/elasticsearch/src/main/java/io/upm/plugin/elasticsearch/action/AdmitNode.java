package io.upm.plugin.elasticsearch.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Writes the {@link StartPermit} that the topology manager has granted to a volume. */
public final class AdmitNode implements AgentAction<AdmitNode.Parameters> {
  public static final String NAME = "admit";

  /**
   * This variant stops the server first, because {@code cluster.initial_master_nodes} is only read
   * at startup.
   */
  public static final String WITH_RESTART = "readmit";

  private final String name;

  /** Creates the action {@link #NAME} or {@link #WITH_RESTART}. */
  public AdmitNode(String name) {
    this.name = name;
  }

  /** The parameters of the action. */
  public record Parameters(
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
  public boolean internal() {
    return true;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        name,
        Parameters.class,
        false,
        name.equals(WITH_RESTART) ? ActionDescriptor.Engine.STOPPED : ActionDescriptor.Engine.ANY,
        false);
  }

  @Override
  public String description() {
    return name.equals(WITH_RESTART)
        ? "Restarts an empty node that was waiting to join a lost cluster, so that it bootstraps a new one. The topology runs it."
        : "Lets a new node bootstrap or join the cluster, and sets its zone. The topology runs it.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    if (VolumeState.read(context.instance())
        .filter(volume -> volume.id().equals(parameters.volume()))
        .isEmpty()) {
      return new ActionResult("The unit has another volume now, so nothing was changed.", Map.of());
    }
    new StartPermit(parameters.zone(), Boolean.parseBoolean(parameters.bootstrap()))
        .write(context.instance());
    return new ActionResult("The node may start.", Map.of());
  }
}
