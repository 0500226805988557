package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.BrokerWatch.Observation;
import io.upm.plugin.kafka.archive.PartitionUpload.Planned;
import io.upm.plugin.kafka.archive.PartitionUpload.Target;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.ClusterMetadata.Deletion;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.LogSlice;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One round of a broker. It uploads the new batches of the partitions that the broker leads, and
 * the last ones of deleted topics, and then publishes their index.
 */
final class ArchiveRound {
  private final ArchiveFolder folder;
  private final TopicPolicy policy;
  private final Observation seen;
  private final Start start;
  private final WorkFolders work;
  private final int broker;
  private final Collection<Path> logDirs;
  private final ArchiveHeads.Head previous;
  private final Map<PartitionId, PartitionEntry> entries = new LinkedHashMap<>();
  private final Map<PartitionId, List<LogSlice>> slices = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();
  private boolean hasBacklog;

  /**
   * Where the partitions continue.
   *
   * @param positions those of all brokers, or else that of the last backup
   * @param backupTime when the last backup was taken
   */
  record Start(
      ArchiveHeads heads,
      Function<PartitionId, Optional<ArchivePosition>> positions,
      Instant backupTime) {}

  /**
   * A published round.
   *
   * @param failures why partitions are missing in it
   */
  record Outcome(ArchiveIndex index, boolean hasBacklog, List<String> failures) {}

  ArchiveRound(
      ArchiveFolder folder, TopicPolicy policy, Observation seen, Start start, WorkFolders work) {
    this.folder = folder;
    this.policy = policy;
    this.seen = seen;
    this.start = start;
    this.work = work;
    Instance instance = folder.context().instance();
    this.broker = KafkaEngine.id(instance);
    this.logDirs = new NodeVolumes(instance).logDirs().values();
    this.previous =
        start
            .heads()
            .of(broker)
            .orElse(new ArchiveHeads.Head(Instant.EPOCH, Map.of(), List.of(), List.of()));
  }

  Outcome run(WantedEncoding encoding) {
    ClusterMetadata.View metadata = seen.glance().metadata();
    carry(PartitionId.METADATA);
    if (seen.glance().isFirst()) {
      planMetadata();
    }
    metadata.topics().stream().filter(policy::includes).forEach(this::planTopic);
    deletions().forEach(this::planDeletion);
    // A restore applies the rounds in the order of their times, whatever the brokers' clocks say.
    Instant time =
        start.heads().all().stream()
            .map(head -> head.time().plusMillis(1))
            .reduce(seen.time(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    new SliceUpload(folder, folder.round(time, broker), encoding)
        .upload(slices, _ -> {})
        .forEach((id, extents) ->
            entries.computeIfPresent(id, (_, entry) -> entry.withExtents(extents)));
    var index =
        new ArchiveIndex(
            time, policy.excluded(), List.copyOf(entries.values()), journal(), gaps(time));
    folder.publishRound(broker, index, encoding, work.scratch());
    return new Outcome(index, hasBacklog, failures);
  }

  private Stream<Deletion> deletions() {
    return seen.glance().metadata().deletions().stream()
        .filter(one -> policy.includes(one.topic()));
  }

  private List<Watermark> watermarksOf(PartitionId id) {
    return seen.watermarks().getOrDefault(id, List.of());
  }

  /** A previous leader still has the watermarks of its last seconds. */
  private void carry(PartitionId id) {
    ArchivePosition own = previous.positions().get(id);
    List<Watermark> watermarks = seen.glance().led().containsKey(id) ? List.of() : watermarksOf(id);
    if (own != null || !watermarks.isEmpty()) {
      entries.put(
          id,
          PartitionEntry.unchanged(
              id, Objects.requireNonNullElse(own, ArchivePosition.NONE), watermarks));
    }
  }

  private void planMetadata() {
    long time = seen.time().toEpochMilli();
    var upload =
        new PartitionUpload(
            PartitionId.METADATA,
            start.positions().apply(PartitionId.METADATA),
            List.of(new Watermark(seen.metadataEnd(), time, time)),
            new Target(/* leaderEpoch= */ 0, /* logStart= */ 0, seen.metadataEnd()),
            Long.MAX_VALUE,
            seen.time());
    plan("the metadata", upload, () -> Optional.of(seen.metadataLog()));
  }

  private void planTopic(TopicMetadata topic) {
    for (Partition partition : topic.partitions()) {
      PartitionId id = partition.id();
      carry(id);
      Long logStart = seen.logStarts().get(id);
      if (logStart != null) {
        var target =
            new Target(partition.leaderEpoch(), logStart, watermarksOf(id).getLast().offset());
        plan(
            topic.nameOf(id).toString(),
            upload(topic, id, target),
            () -> LocalLog.find(logDirs, topic.name(), id));
      }
    }
  }

  private void planDeletion(Deletion deletion) {
    TopicMetadata topic = deletion.topic();
    for (Partition partition : topic.partitions()) {
      PartitionId id = partition.id();
      carry(id);
      if (partition.leader() != broker) {
        continue;
      }
      Optional<ArchivePosition> last = start.positions().apply(id);
      if (last.map(one -> one.through() != ArchivePosition.FINAL)
          .orElse(deletion.time().isAfter(start.backupTime()))) {
        var target =
            new Target(
                partition.leaderEpoch(),
                last.map(ArchivePosition::logStart).orElse(0L),
                Long.MAX_VALUE);
        plan(
            topic.nameOf(id).toString(),
            upload(topic, id, target),
            () -> LocalLog.findDeleted(logDirs, topic.name(), id));
      }
    }
  }

  private PartitionUpload upload(TopicMetadata topic, PartitionId id, Target target) {
    long tombstoneMillis =
        policy.isCompacted(topic.configs())
            ? policy.tombstoneMillis(topic.configs())
            : Long.MAX_VALUE;
    return new PartitionUpload(
        id, start.positions().apply(id), watermarksOf(id), target, tombstoneMillis, seen.time());
  }

  /** One unreadable partition must not keep the others from their upload. */
  private void plan(
      String name, PartitionUpload upload, FileWork.Answer<Optional<LocalLog>> finder) {
    try {
      Optional<Planned> planned = upload.ifIdle();
      if (planned.isEmpty()) {
        Optional<LocalLog> log = finder.get();
        planned =
            log.isPresent()
                ? Optional.of(upload.plan(log.get(), work.beside(log.get())))
                : Optional.of(upload.withoutFiles()).filter(_ -> upload.target().isDeleted());
      }
      planned.ifPresentOrElse(
          one -> add(one, upload.target()),
          () -> failures.add(name + " has no files on this broker"));
    } catch (IOException e) {
      failures.add("%s can't be read: %s".formatted(name, e));
    }
  }

  private void add(Planned planned, Target target) {
    PartitionEntry entry = planned.entry();
    entries.put(entry.id(), entry);
    slices.put(entry.id(), planned.slices());
    hasBacklog |=
        !target.isDeleted() && !planned.slices().isEmpty() && entry.position().end() < target.end();
  }

  private List<JournalEntry> journal() {
    var journal = new LinkedHashMap<List<Object>, JournalEntry>();
    Stream.of(
            previous.journal().stream(),
            deletions().map(one -> JournalEntry.of(one, finalRecords(one.topic()))),
            seen.glance().metadata().restorePoints().stream().map(JournalEntry::of))
        .flatMap(part -> part)
        .sorted(Comparator.comparing(JournalEntry::time))
        .forEach(entry -> journal.put(entry.key(), entry));
    return journal.values().stream()
        .skip(Math.max(0, journal.size() - JournalEntry.MAX_ENTRIES))
        .toList();
  }

  private long finalRecords(TopicMetadata topic) {
    return topic.partitions().stream()
        .flatMap(partition -> Stream.ofNullable(entries.get(partition.id())))
        .map(PartitionEntry::position)
        .filter(position -> position.through() == ArchivePosition.FINAL)
        .mapToLong(position -> Math.max(0, position.end() - position.logStart()))
        .sum();
  }

  private List<Gap> gaps(Instant time) {
    Stream<Gap> added =
        entries.values().stream()
            .filter(entry -> entry.gapSince() != PartitionEntry.NO_GAP)
            .map(entry -> ArchiveWindow.gapAfter(entry.gapSince(), time));
    return ArchiveWindow.merge(Stream.concat(previous.gaps().stream(), added));
  }
}
