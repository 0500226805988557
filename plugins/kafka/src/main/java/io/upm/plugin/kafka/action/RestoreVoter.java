package io.upm.plugin.kafka.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Gives a controller that has lost its metadata the directory id under which it used to vote. */
public final class RestoreVoter implements AgentAction<RestoreVoter.PreviousVoter> {
  public static final String NAME = "restore-voter";

  /** Parameters of the action. */
  public record PreviousVoter(
      @JsonPropertyDescription(
              "Token of the volume state that this call was decided for. The topology sets it.")
          @NotNull
          @Pattern(regexp = PlaceNode.ID)
          String token,
      @JsonPropertyDescription("Id of the cluster.") @NotNull @Pattern(regexp = PlaceNode.ID)
          String cluster,
      @JsonPropertyDescription("Directory id by which the surviving controllers know this voter.")
          @NotNull
          @Pattern(regexp = PlaceNode.ID)
          String directory,
      @JsonPropertyDescription("Leader epoch to start in. It must be above that of every survivor.")
          @Min(1)
          int epoch) {}

  @Override
  public String description() {
    return "Lets a controller with an empty volume vote again, to rebuild a lost quorum. The topology does this after spec.acceptDataLoss.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionDescriptor<PreviousVoter> descriptor() {
    return new ActionDescriptor<>(
        NAME, PreviousVoter.class, true, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public ActionResult run(PreviousVoter parameters, ActionContext context) {
    var volumes = new NodeVolumes(context.instance());
    if (PlaceNode.unchangedNote(volumes, parameters.token(), parameters.cluster())
        .filter(volume -> volume.directoryId().isEmpty())
        .isEmpty()) {
      return new ActionResult(PlaceNode.CHANGED, Map.of());
    }
    volumes.restoreVoter(parameters.cluster(), parameters.directory(), parameters.epoch());
    return new ActionResult("it votes with directory id " + parameters.directory(), Map.of());
  }
}
