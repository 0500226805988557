package io.upm.plugin.kafka;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a record of one partition. */
final class KafkaSelfTestStatements {
  private static final String SETUP =
      "kafka-topics --create --topic selftest --partitions 1 --replication-factor 3";

  /** In the combined mode, a broker's id is its unit's ordinal. */
  private static final String LEADER =
      """
      description=$(kafka-topics --describe --topic selftest)
      echo "leader=${description##*Leader: }"
      """;

  private static final String WRITE =
      """
      kafka-console-producer --topic selftest --request-required-acks -1 <<END
      {rows}
      END
      """;

  /** The consumer doesn't stop at the end of a partition, so it needs the number of records. */
  private static final String READ =
      """
      end=$(kafka-get-offsets --topic selftest)
      kafka-console-consumer --topic selftest --partition 0 --offset earliest --max-messages "${end##*:}"
      """;

  /** BusyBox has only whole seconds, and the time must follow the last record. */
  private static final String CLOCK = "sleep 1; date +%s";

  private KafkaSelfTestStatements() {}

  static SelfTestProfile profile() {
    return SelfTestProfile.of(SETUP, SelfTestProfile.Write.of(WRITE, "{row}"), READ)
        .withLeader(LEADER)
        .withClock(CLOCK);
  }
}
