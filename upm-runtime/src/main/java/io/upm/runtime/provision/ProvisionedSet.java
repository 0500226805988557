package io.upm.runtime.provision;

import io.upm.runtime.agent.UnitKey;
import java.util.Optional;
import java.util.Set;

/**
 * The role among clusters of the UnitSet that a declaration belongs to.
 *
 * @param epoch rises with each promotion and handover
 * @param primary empty for a standby, and while the set has none
 * @param defaultHost the host of a user who specifies none
 */
record ProvisionedSet(
    boolean isStandby,
    long epoch,
    Set<UnitKey> units,
    Optional<UnitKey> primary,
    String defaultHost) {}
