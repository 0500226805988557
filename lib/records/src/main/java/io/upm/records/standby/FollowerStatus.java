package io.upm.records.standby;

import java.time.Instant;
import java.util.Optional;

/**
 * What a following unit knows about its source, and about the point at which it has to stop.
 *
 * @param until the {@link StandbySettings#until} that the agent has received
 */
public record FollowerStatus(Liveness source, Optional<Instant> until, Target target) {
  /** The status of a unit that doesn't follow, or can't check its source. */
  public static final FollowerStatus NONE =
      new FollowerStatus(Liveness.UNKNOWN, Optional.empty(), Target.NOT_REACHED);

  public static final FollowerStatus FENCED =
      new FollowerStatus(Liveness.NOT_CHECKED, Optional.empty(), Target.NOT_REACHED);

  /** Whether the source has reported to the bucket in the last 30 seconds. */
  public enum Liveness {
    UNKNOWN,
    ALIVE,
    SILENT,
    /** The unit is fenced, and would resume with its own data only. */
    NOT_CHECKED
  }

  /** Where the unit's data is, compared with {@code until}. */
  public enum Target {
    NOT_REACHED,
    REACHED,
    PASSED
  }
}
