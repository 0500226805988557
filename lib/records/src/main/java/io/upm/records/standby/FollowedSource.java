package io.upm.records.standby;

import java.time.Instant;
import java.util.Optional;

/**
 * What a topology's status says about a unit of a standby.
 *
 * @param folder the source's folder
 * @param dataUntil the time up to which the unit has every commit, if that is known
 * @param differingParameters a message that names the parameters that differ from the source's
 */
public record FollowedSource(
    String folder,
    long epoch,
    boolean isStreaming,
    Optional<Instant> dataUntil,
    FollowerStatus follower,
    Optional<String> differingParameters) {}
