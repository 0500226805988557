package io.upm.spi.topology;

import java.util.Objects;

/**
 * The database that a UnitSet of proxies is in front of.
 *
 * @param topology name of the database's topology object, in the same namespace
 * @param administrator where the password of the database's administrator is
 */
public record Backend(String topology, CredentialRef administrator) {
  public Backend {
    Objects.requireNonNull(topology, "topology");
    Objects.requireNonNull(administrator, "administrator");
  }
}
