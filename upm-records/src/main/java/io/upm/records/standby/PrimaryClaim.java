package io.upm.records.standby;

import java.util.Optional;

/**
 * Says which set may accept writes from an epoch on.
 *
 * @param primary the folder of that set
 * @param finalPosition the end of the old primary's log; empty unless that set has handed over
 */
public record PrimaryClaim(long epoch, String primary, Optional<String> finalPosition) {
  public static PrimaryClaim withoutHandover(long epoch, String primary) {
    return new PrimaryClaim(epoch, primary, Optional.empty());
  }

  public boolean names(String folder) {
    return primary.equals(folder);
  }

  public boolean isHandover() {
    return finalPosition.isPresent();
  }
}
