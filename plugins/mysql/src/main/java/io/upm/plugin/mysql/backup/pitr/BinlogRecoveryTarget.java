package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The target of a point-in-time recovery. */
public sealed interface BinlogRecoveryTarget {
  /** Precedes a GTID that the recovery must stop before. */
  String BEFORE = "before:";

  /** Everything that was committed up to this time. */
  record Time(Instant instant) implements BinlogRecoveryTarget {
    @Override
    public String toString() {
      return instant.toString();
    }
  }

  /** Everything before this transaction, and optionally the transaction itself. */
  record Transaction(GtidSet gtid, boolean isIncluded) implements BinlogRecoveryTarget {
    Transaction(GtidSet gtid) {
      this(gtid, /* isIncluded= */ true);
    }

    @Override
    public String toString() {
      return (isIncluded ? "" : BEFORE) + gtid;
    }
  }

  /**
   * Parses a target. Returns empty if none is given.
   *
   * @throws io.upm.spi.PluginException of kind USER if it is neither a time nor a GTID
   */
  static Optional<BinlogRecoveryTarget> parse(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(
        transaction(text.strip())
            .or(() -> TypedTime.parse(text).map(Time::new))
            .orElseThrow(() ->
                Place.wrong(
                    "until",
                    text,
                    TypedTime.advice(
                        text,
                        "a time such as 2026-11-22T10:15:00Z, or one transaction such as"
                            + " 3e11fa47-71ca-11e1-9e33-c80aa9429562:23"))));
  }

  private static Optional<BinlogRecoveryTarget> transaction(String text) {
    try {
      boolean isIncluded = !text.startsWith(BEFORE);
      GtidSet gtid = GtidSet.parse(isIncluded ? text : text.substring(BEFORE.length()));
      return gtid.count() == 1 ? Optional.of(new Transaction(gtid, isIncluded)) : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
