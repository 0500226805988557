package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.PartitionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds replicated topics whose settings allow the loss of records that were written with {@code
 * acks=all}.
 */
final class TopicDurability {
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
  private static final int MAX_LISTED_TOPICS = 3;

  static final List<String> SETTINGS = List.of(MIN_ISR, UNCLEAN_ELECTION);

  /**
   * A topic with two replicas can only be restarted with a minimum of 1, so that gets no warning.
   */
  private static final List<Rule> RULES =
      List.of(new Rule(MIN_ISR, "1", "2", 3), new Rule(UNCLEAN_ELECTION, "true", "false", 2));

  private record Rule(String setting, String unsafeValue, String safeValue, int minReplicas) {}

  private TopicDurability() {}

  /**
   * Returns a message for each unsafe setting.
   *
   * @param partitions one partition of each topic
   * @param settings the topics' effective settings
   */
  static Map<String, String> warnings(
      List<PartitionState> partitions, Map<String, Map<String, DynamicConfigs.Value>> settings) {
    var warnings = new HashMap<String, String>();
    for (Rule rule : RULES) {
      List<String> topics =
          partitions.stream()
              // UPM itself lowers the minimum while it adds replicas.
              .filter(partition ->
                  !partition.moves() && partition.replicas().size() >= rule.minReplicas())
              .map(PartitionState::topic)
              .filter(topic -> isUnsafe(rule, settings.getOrDefault(topic, Map.of())))
              .sorted()
              .toList();
      if (!topics.isEmpty()) {
        warnings.put(rule.setting(), message(rule, topics));
      }
    }
    return warnings;
  }

  private static boolean isUnsafe(Rule rule, Map<String, DynamicConfigs.Value> settings) {
    DynamicConfigs.Value value = settings.get(rule.setting());
    return value != null && value.text().strip().equalsIgnoreCase(rule.unsafeValue());
  }

  private static String message(Rule rule, List<String> topics) {
    String listed = topics.stream().limit(MAX_LISTED_TOPICS).collect(Collectors.joining(", "));
    String more =
        topics.size() > MAX_LISTED_TOPICS
            ? " and %d more".formatted(topics.size() - MAX_LISTED_TOPICS)
            : "";
    return "Acknowledged records can be lost, because %s is %s for topic %s%s. Set it to %s on the topic, or in spec.parameters if the topic inherits it"
        .formatted(rule.setting(), rule.unsafeValue(), listed, more, rule.safeValue());
  }
}
