package io.upm.plugin.kafka.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kafka.engine.NodeStart;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;
import java.util.Optional;

/** Assigns a stopped node its cluster id and its placement, as the topology has decided. */
public final class PlaceNode implements AgentAction<PlaceNode.Parameters> {
  public static final String NAME = "place";

  static final String ID = "[A-Za-z0-9_-]{22}";
  static final String CHANGED =
      "the volume has changed since this call was decided, so nothing was done";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(
              "Token of the volume state that this call was decided for. The topology sets it.")
          @NotNull
          @Pattern(regexp = ID)
          String token,
      @JsonPropertyDescription(
              "Cluster id. It equals token for the node that bootstraps the cluster.")
          @NotNull
          @Pattern(regexp = ID)
          String cluster,
      @JsonPropertyDescription(
              "Rack, external host and its two ports, separated by commas; or retired.")
          @NotNull
          @Pattern(regexp = NodePlacement.PATTERN)
          String place) {}

  @Override
  public String description() {
    return "Adds the unit to its cluster, or changes its address. The topology runs"
        + " this automatically.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, false, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    var volumes = new NodeVolumes(context.instance());
    Optional<KafkaVolumeState> volume =
        unchangedNote(volumes, parameters.token(), parameters.cluster());
    volume.ifPresent(one ->
        volumes.place(
            one,
            parameters.cluster(),
            parameters.place(),
            new NodeStart(context.instance(), context.accounts(), context.processes())));
    return new ActionResult(
        volume.isPresent() ? "the node belongs to cluster " + parameters.cluster() : CHANGED,
        Map.of());
  }

  /**
   * Returns the volume state if it is still what the topology observed. Fails for foreign volumes.
   */
  static Optional<KafkaVolumeState> unchangedNote(
      NodeVolumes volumes, String token, String cluster) {
    volumes
        .mismatch()
        .ifPresent(reason -> {
          throw PluginException.user(reason);
        });
    return volumes
        .state()
        .filter(one -> one.token().equals(token))
        .filter(one -> one.clusterId().isEmpty() || one.clusterId().equals(cluster));
  }
}
