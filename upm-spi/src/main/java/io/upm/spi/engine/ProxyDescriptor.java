package io.upm.spi.engine;

import java.util.Objects;

/**
 * Describes an engine as the proxy of another engine, so that {@code spec.proxy} can create it.
 *
 * @param backendEngine {@code spec.type} of the UnitSets that it can be put in front of
 * @param defaultVersion the version of a new proxy whose user names none
 * @param mode the mode whose topology follows a {@link io.upm.spi.topology.Backend}
 * @param persistent whether each unit needs a PVC; otherwise it gets an emptyDir
 */
public record ProxyDescriptor(
    String backendEngine, String defaultVersion, String mode, boolean persistent) {
  public ProxyDescriptor {
    Objects.requireNonNull(backendEngine, "backendEngine");
    Objects.requireNonNull(defaultVersion, "defaultVersion");
    Objects.requireNonNull(mode, "mode");
  }
}
