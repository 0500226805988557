package io.upm.spi.topology;

import java.util.Objects;

/**
 * The address of a database node that a spec names.
 *
 * @param name unique in the topology; the name of the Unit if there is one
 * @param host the DNS name or address
 * @param port the client port
 */
public record Endpoint(String name, String host, int port) {
  public Endpoint {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(host, "host");
  }
}
