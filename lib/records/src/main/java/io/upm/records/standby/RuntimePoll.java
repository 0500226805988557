package io.upm.records.standby;

import java.util.Optional;

/**
 * The request with which the runtime polls the units of a standby.
 *
 * @param forcedEpoch the user promotes the set without its source, unless the unit has a later
 *     epoch
 * @param primaryEpoch the epoch at which this set has become the primary, or 0
 * @param handover the claim with which this set has handed over
 */
public record RuntimePoll(
    boolean isSetReady,
    Optional<Long> forcedEpoch,
    long primaryEpoch,
    Optional<PrimaryClaim> handover) {
  /** What an agent assumes if there was no request recently. */
  public static final RuntimePoll NONE = promotedAt(0);

  /** Returns the request for a unit that has missed the promotion of its set. */
  public static RuntimePoll promotedAt(long epoch) {
    return new RuntimePoll(/* isSetReady= */ false, Optional.empty(), epoch, Optional.empty());
  }

  public boolean forcesPromotionAt(long epoch) {
    return forcedEpoch.filter(forced -> forced >= epoch).isPresent();
  }
}
