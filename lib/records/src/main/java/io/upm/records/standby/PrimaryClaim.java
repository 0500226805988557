package io.upm.records.standby;

import java.util.Optional;

/**
 * Says which set may accept writes from an epoch on.
 *
 * @param primary the folder of that set
 * @param finalPosition the end of the old primary's log; empty unless that set has handed over
 * @param setId the id of that set; empty if a part of UPM 0.3.0 was involved
 * @param predecessor in a set's own claim, the folder whose logs it has applied before it took over
 * @param detachedFrom in a set's own claim, the folder of the source from which it was detached
 */
public record PrimaryClaim(
    long epoch,
    String primary,
    Optional<String> finalPosition,
    Optional<String> setId,
    Optional<String> predecessor,
    Optional<String> detachedFrom) {
  public PrimaryClaim(long epoch, String primary, Optional<String> finalPosition) {
    this(epoch, primary, finalPosition, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static PrimaryClaim withoutHandover(long epoch, String primary) {
    return new PrimaryClaim(epoch, primary, Optional.empty());
  }

  public boolean names(String folder) {
    return primary.equals(folder);
  }

  public boolean isHandover() {
    return finalPosition.isPresent();
  }

  public PrimaryClaim withSetId(Optional<String> id) {
    return new PrimaryClaim(epoch, primary, finalPosition, id, predecessor, detachedFrom);
  }

  public PrimaryClaim withoutFinalPosition() {
    return new PrimaryClaim(epoch, primary, Optional.empty(), setId, predecessor, detachedFrom);
  }

  /** Whether it names a folder, and is not known to mean another set with that folder. */
  public boolean names(String folder, Optional<String> id) {
    return names(folder) && (setId.isEmpty() || id.isEmpty() || setId.equals(id));
  }
}
