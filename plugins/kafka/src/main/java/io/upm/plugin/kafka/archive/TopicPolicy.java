package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PausedRetention;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.Map;

/** What a set's parameters and a topic's settings mean for its backups. Has no side effects. */
public record TopicPolicy(ExcludedTopics excluded, Map<String, String> brokerDefaults) {
  private static final String DEFAULT_TOMBSTONE_MILLIS = "86400000";

  public static TopicPolicy of(Instance instance) {
    Path configuration = instance.layout().config();
    Map<String, String> defaults = KafkaSettings.forServer(KafkaSettings.read(configuration));
    defaults.putAll(UnlistedBrokerSettings.read(configuration));
    return new TopicPolicy(ExcludedTopics.of(configuration), defaults);
  }

  /** Whether it is backed up. A tiered topic's brokers have only its newest records. */
  public static boolean includes(TopicMetadata topic, ExcludedTopics excluded) {
    return topic.isInternal()
        ? topic.name().equals(TopicMetadata.GROUP_OFFSETS)
            || topic.name().equals(TopicMetadata.TRANSACTIONS)
        : !topic.isTiered() && !excluded.matches(topic.name());
  }

  public boolean includes(TopicMetadata topic) {
    return includes(topic, excluded);
  }

  public boolean isCompacted(Map<String, String> configs) {
    return cleanupPolicy(configs).contains("compact");
  }

  public boolean deletesSegments(Map<String, String> configs) {
    return cleanupPolicy(configs).contains("delete");
  }

  public boolean expiresRecords(Map<String, String> configs) {
    return deletesSegments(configs)
        && !effective(configs, PausedRetention.SETTING, "log.retention.ms", "-1").startsWith("-");
  }

  /** How long compaction keeps a tombstone or a transaction's marker. */
  long tombstoneMillis(Map<String, String> configs) {
    return Long.parseLong(
        effective(
            configs,
            "delete.retention.ms",
            "log.cleaner.delete.retention.ms",
            DEFAULT_TOMBSTONE_MILLIS));
  }

  private String cleanupPolicy(Map<String, String> configs) {
    return effective(configs, "cleanup.policy", "log.cleanup.policy", "delete");
  }

  private String effective(
      Map<String, String> configs, String ofTopic, String ofBroker, String otherwise) {
    return configs.getOrDefault(ofTopic, brokerDefaults.getOrDefault(ofBroker, otherwise)).strip();
  }
}
