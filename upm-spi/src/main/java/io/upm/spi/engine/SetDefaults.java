package io.upm.spi.engine;

import java.util.Objects;

/**
 * The values for the fields that the manifest of a new UnitSet omits. The host records them when
 * the set is created, so a plugin may change them with any release.
 *
 * @param version the engine version
 * @param singleUnitMode the mode of a set with one unit; it needs a topology, and an empty string
 *     means none
 * @param replicatedMode the mode that the set changes to once it has several ready units, which may
 *     be the same. The engine must keep serving during that change
 * @param resources the memory request and limit, and the CPU request
 * @param tls whether the engine serves TLS with a certificate in the volume {@code certificate},
 *     and reloads it without a restart
 */
public record SetDefaults(
    String version, String singleUnitMode, String replicatedMode, Limits resources, boolean tls) {
  public SetDefaults {
    Objects.requireNonNull(version, "version");
    Objects.requireNonNull(singleUnitMode, "singleUnitMode");
    Objects.requireNonNull(replicatedMode, "replicatedMode");
    Objects.requireNonNull(resources, "resources");
  }
}
