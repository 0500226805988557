package io.upm.plugin.kit.ownership;

import java.util.function.BooleanSupplier;

/**
 * The epoch of a set that is no standby. A promotion at that epoch gives it its backup folder.
 *
 * @param isClaimedBySet whether the claim of that epoch has the set's id. It may read the bucket,
 *     and throw a {@link io.upm.spi.PluginException}
 */
public record SourceEpoch(long number, BooleanSupplier isClaimedBySet) {}
