package io.upm.plugin.kafka.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.engine.NodePlacement;
import io.upm.plugin.kit.topology.Participant;
import io.upm.spi.engine.Port;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Outside;
import io.upm.spi.topology.SetView;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import java.util.Optional;

/** A Unit in a {@code KafkaCluster}. */
public record KafkaMember(
    @JsonPropertyDescription("Name of the Unit.") @NotBlank String name,
    @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
    @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port,
    @JsonPropertyDescription("Zone of its Kubernetes node, used as broker.rack.")
        @Pattern(regexp = "[A-Za-z0-9._-]*")
        Optional<String> zone,
    @JsonPropertyDescription("Address for clients outside Kubernetes.")
        Optional<OutsidePorts> outside,
    @JsonPropertyDescription(
            "Whether its Pod is not scheduled yet, so that zone and outside are unknown.")
        @JsonProperty(defaultValue = "false")
        boolean unscheduled)
    implements Participant {

  /** The address of a load balancer or a Kubernetes node. */
  public record OutsidePorts(
      @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
      @JsonPropertyDescription("Port without TLS.") @Min(1) @Max(65535) int port,
      @JsonPropertyDescription("Port with TLS.") @Min(1) @Max(65535) int tlsPort) {}

  /**
   * With {@code require_tls}, the Service has no plaintext port. Its previous number is kept,
   * because a new address would restart the broker before the user asks for it.
   */
  static KafkaMember of(Endpoint unit, SetView set, Optional<KafkaMember> previous) {
    int plaintextPort =
        previous
            .flatMap(KafkaMember::outside)
            .map(OutsidePorts::port)
            .orElse(KafkaEngine.OUTSIDE.number());
    Optional<String> zone = Optional.ofNullable(set.zones().get(unit.name()));
    return new KafkaMember(
        unit.name(),
        unit.host(),
        unit.port(),
        zone.filter(name -> !name.isEmpty()),
        Optional.ofNullable(set.outside().get(unit.name()))
            .map(address ->
                new OutsidePorts(
                    address.host(),
                    address.ports().getOrDefault(KafkaEngine.OUTSIDE.name(), plaintextPort),
                    port(address, KafkaEngine.OUTSIDE_TLS))),
        zone.isEmpty());
  }

  private static int port(Outside address, Port port) {
    return address.ports().getOrDefault(port.name(), port.number());
  }

  NodePlacement placement() {
    String rack = zone.orElse("");
    return outside
        .map(address -> new NodePlacement(rack, address.host(), address.port(), address.tlsPort()))
        .orElse(new NodePlacement(rack, "", 0, 0));
  }
}
