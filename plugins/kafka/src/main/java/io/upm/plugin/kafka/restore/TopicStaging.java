package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.log.BinaryFiles;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.spi.action.ActionContext.Progress;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;

/**
 * Prepares one broker's replicas of the topics of a replay, and the groups' positions in them.
 *
 * <p>Every replica is downloaded by its own broker, and all get the same bytes. So a topic has its
 * full replication from its creation on, and no empty follower can ever become its leader.
 */
record TopicStaging(
    ArchiveFolder folder, ArchiveReplay replay, KafkaTarget target, StagedImport staged) {
  /** The groups' coordinators delete a topic's positions by their own clocks. */
  private static final Duration DELETION_TOLERANCE = Duration.ofSeconds(5);

  private static final int PARALLEL_FLUSHES = 8;

  /** Returns the plan that it has saved. */
  ImportPlan run(String source, Collection<Integer> brokers, List<String> notes)
      throws IOException {
    int self = KafkaEngine.id(staged.instance());
    List<ImportPlan.Topic> topics = assign(brokers);
    var wanted = new HashSet<PartitionId>();
    topics.forEach(topic ->
        topic.partitions().stream()
            .filter(one -> one.replicas().contains(self))
            .forEach(one -> wanted.add(one.id())));
    Stream.of(TopicMetadata.TRANSACTIONS, TopicMetadata.GROUP_OFFSETS)
        .forEach(name -> wanted.addAll(partitionsOf(name)));
    Map<PartitionId, StagedLog> logs = new ReplicaDownload(folder, replay, staged).run(wanted);

    var outcomes = new TransactionOutcomes(target.time().toEpochMilli());
    for (PartitionId id : partitionsOf(TopicMetadata.TRANSACTIONS)) {
      StagedLog log = Objects.requireNonNull(logs.remove(id));
      outcomes.read(log.segments());
      Directories.delete(log.directory());
    }
    writeGroups(topics, logs, outcomes);
    long records = seal(topics, logs, outcomes);
    flush(logs.values());
    var plan =
        new ImportPlan(
            source,
            fingerprint(topics),
            topics,
            records,
            Stream.concat(notes.stream(), noteOnReplicas(brokers).stream()).toList());
    staged.complete(plan);
    return plan;
  }

  private List<PartitionId> partitionsOf(String internalTopic) {
    return replay.topics().stream()
        .filter(topic -> topic.name().equals(internalTopic))
        .flatMap(topic -> topic.partitions().stream().map(Partition::id))
        .toList();
  }

  private List<ImportPlan.Topic> assign(Collection<Integer> brokers) {
    var assignment = new ReplicaAssignment(brokers);
    var topics = new ArrayList<ImportPlan.Topic>();
    for (TopicMetadata topic : replay.topics().stream().filter(one -> !one.isInternal()).toList()) {
      var partitions = new ArrayList<ImportPlan.Partition>();
      for (Partition partition : topic.partitions()) {
        PartitionHistory.Bounds bounds = replay.historyOf(partition.id()).bounds();
        partitions.add(
            new ImportPlan.Partition(
                partition.id(),
                assignment.replicasOf(partition),
                bounds.logStart(),
                bounds.lower(),
                bounds.upper()));
      }
      topics.add(new ImportPlan.Topic(topic.id(), topic.name(), topic.configs(), partitions));
    }
    return topics;
  }

  private Optional<String> noteOnReplicas(Collection<Integer> brokers) {
    return replay.topics().stream()
        .filter(topic ->
            !topic.isInternal()
                && topic.partitions().stream()
                    .anyMatch(one -> one.targetReplicas().size() > brokers.size()))
        .findAny()
        .map(_ ->
            "Topics get fewer replicas than they had, because only %d of the brokers take part."
                .formatted(brokers.size()));
  }

  private void writeGroups(
      List<ImportPlan.Topic> topics, Map<PartitionId, StagedLog> logs, TransactionOutcomes outcomes)
      throws IOException {
    Set<String> names = topics.stream().map(ImportPlan.Topic::name).collect(Collectors.toSet());
    long deletionsUntil =
        target.deletedTopic().isPresent()
            ? target.time().minus(DELETION_TOLERANCE).toEpochMilli()
            : Long.MAX_VALUE;
    try (DataOutputStream out = BinaryFiles.create(staged.groupsFile())) {
      for (PartitionId id : partitionsOf(TopicMetadata.GROUP_OFFSETS)) {
        StagedLog log = Objects.requireNonNull(logs.remove(id));
        SealedLog sealed =
            SealedLog.of(
                log,
                replay.historyOf(id).bounds(),
                outcomes.in(new TopicPartition(TopicMetadata.GROUP_OFFSETS, id.index())),
                target.time());
        for (GroupOffsets.Group group :
            new GroupOffsets(names, deletionsUntil).read(sealed.segments())) {
          out.writeBoolean(true);
          group.write(out);
        }
        Directories.delete(log.directory());
      }
      out.writeBoolean(false);
    }
  }

  /** Returns the records of the partitions of which this broker is the first replica. */
  private long seal(
      List<ImportPlan.Topic> topics, Map<PartitionId, StagedLog> logs, TransactionOutcomes outcomes)
      throws IOException {
    long records = 0;
    int done = 0;
    for (ImportPlan.Topic topic : topics) {
      for (ImportPlan.Partition partition :
          topic.partitions().stream().filter(one -> logs.containsKey(one.id())).toList()) {
        folder.context().progress(new Progress(done++, logs.size(), "indexing the partitions"));
        var name = new TopicPartition(topic.name(), partition.id().index());
        SealedLog sealed =
            SealedLog.of(
                Objects.requireNonNull(logs.get(partition.id())),
                replay.historyOf(partition.id()).bounds(),
                target.deletedTopic().isPresent() ? outcomes.inDeleted(name) : outcomes.in(name),
                target.time());
        records +=
            partition.replicas().getFirst() == KafkaEngine.id(staged.instance())
                ? sealed.records()
                : 0;
      }
    }
    return records;
  }

  private void flush(Collection<StagedLog> logs) {
    try (var flushes =
        new ParallelTransfers<>(
            logs.iterator(),
            PARALLEL_FLUSHES,
            log -> {
              FileWork.run(
                  "A partition can't be flushed", () -> StagedImport.keep(log.directory()));
              return log;
            })) {
      for (int done = 0; flushes.hasNext(); done++) {
        folder.context().progress(new Progress(done, logs.size(), "flushing the partitions"));
        flushes.next();
      }
    }
  }

  /** The cut of a partition follows from its bounds, which each broker knows for all of them. */
  private String fingerprint(List<ImportPlan.Topic> topics) {
    var checksum = new CRC32C();
    checksum.update(target.text().getBytes(StandardCharsets.UTF_8));
    for (ImportPlan.Topic topic : topics) {
      for (ImportPlan.Partition partition : topic.partitions()) {
        checksum.update(partition.toString().getBytes(StandardCharsets.UTF_8));
      }
    }
    return Long.toHexString(checksum.getValue());
  }
}
