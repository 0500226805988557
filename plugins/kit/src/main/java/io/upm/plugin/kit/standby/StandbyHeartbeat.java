package io.upm.plugin.kit.standby;

import java.time.Instant;

/**
 * What a standby's unit publishes for its source.
 *
 * @param set the folder of the unit's set
 * @param position empty while the unit is being seeded
 * @param dataUntil the time up to which it has every commit, or when its seeding began
 * @param requestedAt the source's epoch at which the unit asks for a handover; otherwise {@link
 *     #NO_REQUEST}
 * @param obstacle why it can't take over now; empty if it can
 */
public record StandbyHeartbeat(
    String set,
    Instant time,
    String position,
    Instant dataUntil,
    long epoch,
    long requestedAt,
    String obstacle) {
  static final long NO_REQUEST = -1;
}
