package io.upm.plugin.redis;

import io.upm.spi.engine.EngineVersion;
import java.util.Optional;

/**
 * Compares release series, such as 7.0 and 7.2. A series may write an RDB format that older ones
 * can't read, both in files and in a full sync.
 */
public final class RedisReleaseSeries {
  private RedisReleaseSeries() {}

  /**
   * Whether the reader may not understand the writer's data: those of a newer series, or those of
   * the other edition since the fork.
   */
  public static boolean mayBeUnreadable(EngineVersion writer, EngineVersion reader) {
    boolean sameEdition = RedisEdition.of(writer) == RedisEdition.of(reader);
    return number(writer) > number(sameEdition ? reader : RedisEdition.FORK_POINT);
  }

  private static int number(EngineVersion version) {
    return 1000 * version.at(0) + version.at(1);
  }

  /** Maps a version to a number that is higher for a newer release series. */
  public static int number(String version) {
    return EngineVersion.tryParse(version).map(RedisReleaseSeries::number).orElse(0);
  }

  /**
   * Describes why a replica is not connected to a running source.
   *
   * @param replica the replica's version
   * @param source the source's version
   */
  public static String describeLinkDown(String replica, Optional<String> source) {
    String versionHint =
        source
            .flatMap(EngineVersion::tryParse)
            .filter(one ->
                EngineVersion.tryParse(replica)
                    .filter(own -> mayBeUnreadable(one, own))
                    .isPresent())
            .map(one ->
                "; %s may not be able to read what %s sends"
                    .formatted(RedisEdition.describe(EngineVersion.parse(replica)), one))
            .orElse("");
    return "it is not connected to its source" + versionHint;
  }
}
