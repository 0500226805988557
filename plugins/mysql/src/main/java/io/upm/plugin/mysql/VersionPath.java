package io.upm.plugin.mysql;

import io.upm.spi.engine.EngineVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks upgrade and downgrade paths, following "Upgrade Paths" and "Downgrade Paths" in the
 * manual. An upgrade must not skip an LTS series. A downgrade is possible only within an LTS
 * series, and within 8.0 from 8.0.35 on.
 */
public final class VersionPath {
  /** Orders versions by their first two numbers. Each innovation release is a series of its own. */
  public static final Comparator<EngineVersion> SERIES =
      Comparator.comparingInt((EngineVersion version) -> version.at(0))
          .thenComparingInt(version -> version.at(1));

  /** Each of these opens the data of all later releases of its series. */
  private static final List<EngineVersion> DOWNGRADE_LIMITS =
      List.of(
          EngineVersion.parse("8.0.35"),
          EngineVersion.parse("8.4.0"),
          EngineVersion.parse("9.7.0"));

  private VersionPath() {}

  /** Returns the oldest version that opens the data of this one. */
  public static EngineVersion oldestReaderOf(EngineVersion version) {
    return DOWNGRADE_LIMITS.stream()
        .filter(limit -> SERIES.compare(limit, version) == 0 && limit.compareTo(version) <= 0)
        .findFirst()
        .orElse(version);
  }

  /** Returns the allowed versions if the change is unsupported, and otherwise empty. */
  static Optional<String> obstacle(EngineVersion from, EngineVersion to) {
    EngineVersion oldest = oldestReaderOf(from);
    if (to.compareTo(oldest) < 0) {
      return Optional.of(
          SERIES.compare(to, from) < 0
              ? "%d.%d or later, because MySQL can't open the data of a later release series; create a new UnitSet and load a dump into it"
                  .formatted(from.at(0), from.at(1))
              : "%s or later, because earlier releases can't open the data of %s; create a new UnitSet and load a dump into it"
                  .formatted(oldest, from));
    }
    return from.before("8.4") && to.atLeast("9.0")
        ? Optional.of("upgrade to 8.4 first, because MySQL 9 can't upgrade the data of 8.0")
        : Optional.empty();
  }
}
