package io.upm.plugin.kafka.action;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.engine.NodeNote;
import io.upm.plugin.kafka.engine.NodePlace;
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
public final class PlaceNode implements AgentAction<PlaceNode.Placing> {
  public static final String NAME = "place";

  static final String ID = "[A-Za-z0-9_-]{22}";
  static final String CHANGED =
      "the volume has changed since this call was decided, so nothing was done";

  /** Parameters of the action. */
  public record Placing(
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
          @Pattern(regexp = NodePlace.TEXT)
          String place) {}

  @Override
  public String description() {
    return "Adds the unit to its cluster, or changes its address. The topology runs"
        + " this automatically.";
  }

  @Override
  public ActionDescriptor<Placing> descriptor() {
    return new ActionDescriptor<>(
        NAME, Placing.class, false, ActionDescriptor.Engine.STOPPED, false);
  }

  @Override
  public ActionResult run(Placing wanted, ActionContext context) {
    var volumes = new NodeVolumes(context.instance());
    Optional<NodeNote> note = unchangedNote(volumes, wanted.token(), wanted.cluster());
    note.ifPresent(one ->
        volumes.place(
            one,
            wanted.cluster(),
            wanted.place(),
            new NodeStart(context.instance(), context.accounts(), context.processes())));
    return new ActionResult(
        note.isPresent() ? "the node belongs to cluster " + wanted.cluster() : CHANGED, Map.of());
  }

  /**
   * Returns the volume state if it is still what the topology observed. Fails for foreign volumes.
   */
  static Optional<NodeNote> unchangedNote(NodeVolumes volumes, String token, String cluster) {
    volumes
        .misfit()
        .ifPresent(why -> {
          throw PluginException.user(why);
        });
    return volumes
        .note()
        .filter(one -> one.token().equals(token))
        .filter(one -> one.cluster().isEmpty() || one.cluster().equals(cluster));
  }
}
