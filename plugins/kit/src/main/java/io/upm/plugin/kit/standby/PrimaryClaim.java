package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Says which set may accept writes from an epoch on.
 *
 * @param primary the folder of that set
 * @param finalPosition the end of the old primary's log; empty unless that set has handed over
 */
record PrimaryClaim(long epoch, String primary, Optional<String> finalPosition) {
  private static final String EPOCH = "claimEpoch";
  private static final String PRIMARY = "claimPrimary";
  private static final String POSITION = "claimPosition";

  static PrimaryClaim withoutHandover(long epoch, Place primary) {
    return new PrimaryClaim(epoch, primary.toString(), Optional.empty());
  }

  static Optional<PrimaryClaim> from(Map<String, String> values) {
    return Optional.ofNullable(values.get(EPOCH))
        .map(epoch ->
            new PrimaryClaim(
                Long.parseLong(epoch),
                values.getOrDefault(PRIMARY, ""),
                Optional.ofNullable(values.get(POSITION))));
  }

  Map<String, String> values() {
    var values = new HashMap<>(Map.of(EPOCH, Long.toString(epoch), PRIMARY, primary));
    finalPosition.ifPresent(position -> values.put(POSITION, position));
    return values;
  }

  boolean names(Place set) {
    return primary.equals(set.toString());
  }

  boolean isHandover() {
    return finalPosition.isPresent();
  }
}
