package io.upm.plugin.redis;

import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineVersion;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The default versions, ends of life and edition changes, for servers and Sentinels alike. */
final class RedisVersions {
  /** The version of a new UnitSet that names none. */
  static final String DEFAULT = "8.8.3";

  private static final String VALKEY_DEFAULT = "9.1.1";

  /** The announced ends of security support, from endoflife.date. */
  private static final Map<String, String> END_OF_LIFE =
      Map.of(
          "7.0",
          "2024-07-29",
          "7.2",
          "2029-12-01",
          "7.4",
          "2029-12-01",
          "8.0",
          "2026-12-01",
          "8.2",
          "2030-09-01",
          "8.0+valkey",
          "2027-09-15",
          "8.1+valkey",
          "2030-03-31",
          "9.0+valkey",
          "2028-10-21");

  private RedisVersions() {}

  static List<Edition> editions() {
    return List.of(
        new Edition(RedisEdition.VALKEY.id(), RedisEdition.VALKEY.displayName(), VALKEY_DEFAULT));
  }

  static Optional<String> edition(EngineVersion version) {
    return Optional.of(RedisEdition.of(version))
        .filter(RedisEdition.VALKEY::equals)
        .map(RedisEdition::id);
  }

  static Optional<LocalDate> endOfLife(EngineVersion version) {
    String series = RedisEdition.of(version).qualify(version.at(0) + "." + version.at(1));
    return Optional.ofNullable(END_OF_LIFE.get(series)).map(LocalDate::parse);
  }

  /** Within an edition each unit checks its own files, because a downgrade may succeed. */
  static Optional<String> editionChangeObstacle(EngineVersion from, EngineVersion to) {
    return RedisEdition.of(from) != RedisEdition.of(to)
            && RedisReleaseSeries.mayBeUnreadable(from, to)
        ? Optional.of(
            "keep the current edition, because %s can't safely read the data of %s; copy the keys into a new UnitSet instead"
                .formatted(RedisEdition.describe(to), RedisEdition.describe(from)))
        : Optional.empty();
  }
}
