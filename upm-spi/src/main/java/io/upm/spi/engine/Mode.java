package io.upm.spi.engine;

import java.util.Objects;

/**
 * A topology mode, such as {@code rpl_semi_sync}. Users select it with {@code spec.topology.mode}
 * or the environment variable {@code ARCH_MODE}.
 *
 * @param name as users write it
 * @param minimumUnits the minimum number of units
 * @param topologyKind the kind of the custom resource that manages it; empty if there is none
 * @param description one sentence for the reference pages
 */
public record Mode(String name, int minimumUnits, String topologyKind, String description) {
  public Mode {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(topologyKind, "topologyKind");
    Objects.requireNonNull(description, "description");
    if (minimumUnits < 1) {
      throw new IllegalArgumentException(
          "mode " + name + ": minimumUnits must be at least 1, but is " + minimumUnits);
    }
  }
}
