package io.upm.spi.engine;

import java.util.Objects;

/**
 * The servers of other UnitSets in the namespace that a set's units connect to. The host adds their
 * CAs to {@code ca.crt} of the set's default certificate and of its connection Secret, and follows
 * their rotation.
 *
 * @param engine the engine of those servers
 * @param name the name of their UnitSet, or of the topology object that lists them
 */
public record PeerServers(String engine, String name) {
  public PeerServers {
    Objects.requireNonNull(engine, "engine");
    Objects.requireNonNull(name, "name");
  }
}
