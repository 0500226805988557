package io.upm.spi.topology;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The external address of a unit: where clients outside of Kubernetes reach it through its own
 * Service, which has a load balancer or node ports.
 *
 * @param host the DNS name or address of the load balancer, or the address of the unit's node
 * @param ports the external number of each client port, by name
 * @param relay an address inside Kubernetes that routes to the unit at the same port numbers, for
 *     engines that request it ({@link io.upm.spi.EnginePlugin#announcesOnePort}); empty if the
 *     numbers are the unit's own
 */
public record Outside(String host, Map<String, Integer> ports, Optional<String> relay) {
  public Outside {
    Objects.requireNonNull(host, "host");
    ports = Map.copyOf(ports);
    Objects.requireNonNull(relay, "relay");
  }
}
