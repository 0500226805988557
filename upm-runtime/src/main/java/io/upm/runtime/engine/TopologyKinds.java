package io.upm.runtime.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.host.codec.RecordCodec;
import io.upm.spi.topology.TopologyDescriptor;
import java.util.List;

/** Describes a plugin's topology kinds without referring to its classes. */
public final class TopologyKinds {
  private TopologyKinds() {}

  /** The operations follow from the well-known fields that {@link TopologyDescriptor} lists. */
  public static EngineSpec.Topology describe(TopologyDescriptor<?> topology, RecordCodec codec) {
    JsonNode fields = codec.form(topology.spec()).json().path("properties");
    List<JsonNode> nodeFields =
        fields
            .valueStream()
            .map(field -> field.at("/items/properties"))
            .filter(item -> item.has("name"))
            .toList();
    boolean promotion = fields.at("/promotion/properties").has("to");
    boolean swapsSource =
        fields.at("/source/properties").has("name") || fields.at("/primary/properties").has("name");
    boolean namesPrimary = fields.at("/primary/type").asText().equals("string") && promotion;
    return new EngineSpec.Topology(
        topology.kind(),
        Names.GROUP + "/" + Names.TOPOLOGY_VERSION,
        topology.plural(),
        topology.roles(),
        !nodeFields.isEmpty() && (swapsSource || namesPrimary),
        promotion,
        nodeFields.stream().anyMatch(node -> node.has("isolated")));
  }
}
