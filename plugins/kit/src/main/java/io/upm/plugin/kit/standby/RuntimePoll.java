package io.upm.plugin.kit.standby;

import io.upm.spi.topology.StandbyProtocol;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The runtime's latest request; it has no values if there was none recently. */
record RuntimePoll(Map<String, String> values) {
  static final RuntimePoll NONE = new RuntimePoll(Map.of());

  boolean isSetReady() {
    return Boolean.parseBoolean(values.get(StandbyProtocol.POLL));
  }

  boolean forcesPromotionAt(long epoch) {
    return number(StandbyProtocol.FORCED_EPOCH).filter(forced -> forced >= epoch).isPresent();
  }

  long primaryEpoch() {
    return number(StandbyProtocol.PRIMARY_EPOCH).orElse(0L);
  }

  Optional<PrimaryClaim> handover() {
    return number(StandbyProtocol.HANDOVER_EPOCH)
        .map(epoch ->
            new PrimaryClaim(
                epoch,
                Objects.requireNonNull(values.get(StandbyProtocol.PEER)),
                Optional.of(values.getOrDefault(StandbyProtocol.POSITION, ""))));
  }

  private Optional<Long> number(String key) {
    return Optional.ofNullable(values.get(key)).map(Long::valueOf);
  }
}
