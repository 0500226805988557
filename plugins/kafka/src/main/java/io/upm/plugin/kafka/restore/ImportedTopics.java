package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LogOffsets;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.config.PausedRetention;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The topics of an import in the running cluster.
 *
 * @param newName that of a recovered topic
 */
record ImportedTopics(StagedImport staged, ImportPlan plan, Optional<String> newName) {
  /** The controller limits the records of one request. */
  private static final int MAX_PARTITIONS_PER_REQUEST = 2000;

  /** Throttles name the original's brokers, and Kafka 4 has none of the others. */
  private static final Pattern DROPPED_SETTINGS =
      Pattern.compile(
          ".*\\.throttled\\.replicas|message\\.(format\\.version|timestamp\\.difference\\.max\\.ms|downconversion\\.enable)");

  String nameOf(String original) {
    return newName.orElse(original);
  }

  private TopicPartition nameOf(ImportPlan.Topic topic, ImportPlan.Partition partition) {
    return new TopicPartition(nameOf(topic.name()), partition.id().index());
  }

  /** Returns those that the local broker doesn't know, including the latest changes. */
  List<ImportPlan.Topic> findMissing(KafkaConnection wire) {
    Set<String> existing = existingNames(wire);
    return plan.topics().stream()
        .filter(topic -> !existing.contains(nameOf(topic.name())))
        .toList();
  }

  static Set<String> existingNames(KafkaConnection wire) {
    return PartitionState.read(wire, one -> one.index() == 0).stream()
        .map(PartitionState::topic)
        .collect(Collectors.toSet());
  }

  /** Puts the local broker's replicas where it will look for them. */
  void place(KafkaConnection wire, List<ImportPlan.Topic> topics) {
    int self = KafkaEngine.id(staged.instance());
    var logDirs = new HashMap<TopicPartitionReplica, String>();
    for (ImportPlan.Topic topic : topics) {
      for (ImportPlan.Partition partition :
          topic.partitions().stream().filter(one -> one.replicas().contains(self)).toList()) {
        TopicPartition name = nameOf(topic, partition);
        Path logDir =
            FileWork.get(
                "A partition can't be moved into place", () -> staged.place(partition.id(), name));
        logDirs.put(
            new TopicPartitionReplica(name.topic(), name.partition(), self), logDir.toString());
      }
    }
    for (Path logDir : staged.logDirs()) {
      FileWork.run("A volume can't be flushed", () -> Directories.flush(logDir));
    }
    if (staged.logDirs().size() > 1 && !logDirs.isEmpty()) {
      // The broker refuses, but remembers the directory for the partition's creation.
      for (KafkaFuture<Void> result : wire.admin().alterReplicaLogDirs(logDirs).values().values()) {
        Optional<Throwable> failure = KafkaResults.awaitFailure(result);
        if (failure
            .filter(one ->
                !(one instanceof UnknownTopicOrPartitionException
                    || one instanceof ReplicaNotAvailableException))
            .isPresent()) {
          throw KafkaResults.toException(failure.get());
        }
      }
    }
  }

  void create(KafkaConnection wire, List<ImportPlan.Topic> topics) {
    TopicPolicy policy = TopicPolicy.of(staged.instance());
    var request = new ArrayList<NewTopic>();
    int partitions = 0;
    for (ImportPlan.Topic topic : topics) {
      if (!request.isEmpty()
          && partitions + topic.partitions().size() > MAX_PARTITIONS_PER_REQUEST) {
        KafkaResults.await(wire.admin().createTopics(request).all());
        request = new ArrayList<>();
        partitions = 0;
      }
      partitions += topic.partitions().size();
      request.add(
          new NewTopic(
                  nameOf(topic.name()),
                  topic.partitions().stream()
                      .collect(
                          Collectors.toMap(
                              one -> one.id().index(), ImportPlan.Partition::replicas)))
              .configs(configsOf(topic, policy)));
    }
    KafkaResults.await(wire.admin().createTopics(request).all());
  }

  private static Map<String, String> configsOf(ImportPlan.Topic topic, TopicPolicy policy) {
    var configs = new HashMap<>(topic.configs());
    configs.keySet().removeIf(DROPPED_SETTINGS.asMatchPredicate());
    if (pausesRetention(topic, policy)) {
      configs.put(
          PausedRetention.SETTING,
          PausedRetention.pause(configs.getOrDefault(PausedRetention.SETTING, "").strip()));
    }
    return configs;
  }

  static boolean pausesRetention(ImportPlan.Topic topic, TopicPolicy policy) {
    return policy.expiresRecords(topic.configs())
        && topic.partitions().stream().anyMatch(one -> one.maxEnd() > one.logStart());
  }

  Map<TopicPartition, Long> readEnds(KafkaConnection wire) {
    return LogOffsets.HIGH_WATERMARK.ofAll(wire, partitions(_ -> true).keySet());
  }

  /** Returns a partition whose replicas don't all have its records yet. */
  Optional<TopicPartition> findIncomplete(Map<TopicPartition, Long> ends) {
    return partitions(_ -> true).entrySet().stream()
        .filter(one -> ends.getOrDefault(one.getKey(), 0L) < one.getValue().minEnd())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** A partition's first segment may begin with records that were deleted by the target. */
  void deleteRecordsBeforeStart(KafkaConnection wire) {
    TopicPolicy policy = TopicPolicy.of(staged.instance());
    var starts = new HashMap<TopicPartition, RecordsToDelete>();
    partitions(topic -> policy.deletesSegments(topic.configs()))
        .forEach((name, partition) -> {
          if (partition.logStart() > 0) {
            starts.put(name, RecordsToDelete.beforeOffset(partition.logStart()));
          }
        });
    KafkaResults.await(wire.admin().deleteRecords(starts).all());
  }

  private Map<TopicPartition, ImportPlan.Partition> partitions(Predicate<ImportPlan.Topic> filter) {
    var all = new LinkedHashMap<TopicPartition, ImportPlan.Partition>();
    plan.topics().stream()
        .filter(filter)
        .forEach(topic -> topic.partitions().forEach(one -> all.put(nameOf(topic, one), one)));
    return all;
  }
}
