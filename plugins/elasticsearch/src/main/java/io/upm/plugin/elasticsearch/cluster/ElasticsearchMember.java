package io.upm.plugin.elasticsearch.cluster;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.plugin.kit.topology.Participant;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.SetView;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import java.util.Optional;

/** A Unit in an ElasticsearchCluster. */
public record ElasticsearchMember(
    @JsonPropertyDescription("The name of the Unit, and of its node.") @NotBlank String name,
    @JsonPropertyDescription("The DNS name or address.") @NotBlank String host,
    @JsonPropertyDescription("The HTTP port.") @Min(1) @Max(65535) int port,
    @JsonPropertyDescription(
            "The zone of the Pod's node, or none. It is missing while the Pod is not scheduled.")
        @Pattern(regexp = "[A-Za-z0-9._-]+")
        Optional<String> zone)
    implements Participant {
  static ElasticsearchMember of(Endpoint unit, SetView set) {
    return new ElasticsearchMember(
        unit.name(),
        unit.host(),
        unit.port(),
        Optional.ofNullable(set.zones().get(unit.name()))
            .map(zone -> zone.isEmpty() ? StartPermit.NO_ZONE : zone));
  }
}
