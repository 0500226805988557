package io.upm.spi.topology;

import java.util.Objects;

/**
 * The database behind a UnitSet of proxies.
 *
 * @param topology the name of the database's topology object, in the same namespace
 * @param administrator the reference to the password of the database's administrator
 */
public record Backend(String topology, CredentialRef administrator) {
  public Backend {
    Objects.requireNonNull(topology, "topology");
    Objects.requireNonNull(administrator, "administrator");
  }
}
