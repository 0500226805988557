package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Endpoint;
import java.util.List;

/** A member of a topology: a server that the spec lists. */
public interface Participant {
  /** The name, which is unique in the spec. For a Unit it is the Unit's name. */
  String name();

  /** The DNS name or address at which UPM reaches the server. */
  String host();

  /** The port for clients. */
  int port();

  /**
   * Whether the server is an active member. UPM doesn't wait for one that is isolated or leaving.
   */
  default boolean belongs() {
    return true;
  }

  /** Whether this server has the given address. Host names are compared without case. */
  default boolean isAt(String otherHost, int otherPort) {
    return port() == otherPort && host().equalsIgnoreCase(otherHost);
  }

  /** Converts servers for {@link io.upm.spi.topology.TopologySpec#endpoints}. */
  static List<Endpoint> endpoints(List<? extends Participant> servers) {
    return servers.stream().map(one -> new Endpoint(one.name(), one.host(), one.port())).toList();
  }
}
