package io.upm.plugin.mysql;

import io.upm.spi.engine.EngineVersion;
import java.util.Comparator;
import java.util.Optional;

/**
 * Checks upgrade and downgrade paths, following "Upgrade Paths" and "Downgrade Paths" in the
 * manual. Within a release series the server itself decides. An upgrade must not skip an LTS
 * series, and there is no downgrade to an earlier series.
 */
final class VersionPath {
  private static final Comparator<EngineVersion> SERIES =
      Comparator.comparingInt((EngineVersion version) -> version.at(0))
          .thenComparingInt(version -> version.at(1));

  private VersionPath() {}

  /** Returns the allowed versions if the change is unsupported, and otherwise empty. */
  static Optional<String> obstacle(EngineVersion from, EngineVersion to) {
    if (SERIES.compare(to, from) < 0) {
      return Optional.of(
          ("%d.%d or later, because MySQL can't open the data of a later release"
                      + " series; create a new UnitSet and")
                  .formatted(from.at(0), from.at(1))
              + " load a dump into it");
    }
    return from.before("8.4") && to.atLeast("9.0")
        ? Optional.of("8.4 first, and then this version: MySQL 9 can't upgrade the data of 8.0")
        : Optional.empty();
  }
}
