package io.upm.plugin.kit.standby;

import java.time.Instant;
import java.util.Optional;

/**
 * What a standby's unit publishes for its source.
 *
 * @param set the folder of the unit's set
 * @param position empty while the unit is being seeded
 * @param dataUntil the time up to which it has every commit, or when its seeding began
 * @param requestedAt the source's epoch at which the unit asks for a handover; otherwise {@link
 *     #NO_REQUEST}
 * @param obstacle why it can't take over now; empty if it can
 * @param setId tells apart sets with the same folder; empty in a stored record of 0.3.0
 */
public record StandbyHeartbeat(
    String set,
    Instant time,
    String position,
    Instant dataUntil,
    long epoch,
    long requestedAt,
    String obstacle,
    Optional<String> setId) {
  static final long NO_REQUEST = -1;

  public StandbyHeartbeat(
      String set,
      Instant time,
      String position,
      Instant dataUntil,
      long epoch,
      long requestedAt,
      String obstacle) {
    this(set, time, position, dataUntil, epoch, requestedAt, obstacle, Optional.empty());
  }
}
