package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveIndex;
import io.upm.plugin.kafka.archive.ArchivePosition;
import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.archive.SliceUpload;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.archive.WorkFolders;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.LogRange;
import io.upm.plugin.kafka.log.LogSlice;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.Segment;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * Uploads whole partitions from a broker's replicas. It refers to the previous backup's objects
 * where those still have a partition's records, which is never the case after compaction.
 */
final class BackupUpload implements AutoCloseable {
  /** The segments of this much data are linked at a time. */
  private static final long GROUP_BYTES = 1L << 30;

  private final ArchiveFolder folder;
  private final WantedEncoding encoding;
  private final SliceUpload upload;
  private final WorkFolders kept;
  private final String purpose;
  private final List<Replica> replicas = new ArrayList<>();

  /** A partition's progress. */
  private static final class Replica {
    private final PartitionEntry wanted;
    private final String name;
    private final LocalLog log;
    private final Optional<List<Segment>> linked;
    private final List<Extent> extents = new ArrayList<>();
    private long next;
    private long logStart;

    Replica(PartitionEntry wanted, String name, LocalLog log, Optional<List<Segment>> linked) {
      this.wanted = wanted;
      this.name = name;
      this.log = log;
      this.linked = linked;
      this.logStart = wanted.position().logStart();
      this.next = logStart;
    }

    long end() {
      return wanted.position().end();
    }
  }

  /** Takes a name that no other upload of this agent has at the same time. */
  BackupUpload(ArchiveFolder folder, String backup, WantedEncoding encoding, String purpose) {
    Instance instance = folder.context().instance();
    this.folder = folder;
    this.encoding = encoding;
    this.purpose = purpose;
    this.upload =
        new SliceUpload(
            folder,
            folder.dataOf(backup).below(String.valueOf(KafkaEngine.id(instance))),
            encoding);
    this.kept = new WorkFolders(instance, purpose);
  }

  Path scratch() {
    return kept.scratch();
  }

  /**
   * Adds partitions. Compacted ones are linked at once, because the cleaner could replace a record
   * with one that is after the backup's end.
   */
  void add(List<PartitionEntry> wanted, List<TopicMetadata> topics) {
    Instance instance = folder.context().instance();
    TopicPolicy policy = TopicPolicy.of(instance);
    Collection<Path> logDirs = new NodeVolumes(instance).logDirs().values();
    Map<Uuid, TopicMetadata> byId =
        topics.stream().collect(Collectors.toMap(TopicMetadata::id, topic -> topic));
    for (PartitionEntry entry : wanted) {
      TopicMetadata topic =
          Optional.ofNullable(byId.get(entry.id().topic()))
              .orElseThrow(() -> changed("A partition"));
      String name = topic.nameOf(entry.id()).toString();
      FileWork.run(
          name + " can't be read",
          () -> {
            LocalLog log =
                LocalLog.find(logDirs, topic.name(), entry.id()).orElseThrow(() -> changed(name));
            replicas.add(
                new Replica(
                    entry,
                    name,
                    log,
                    policy.isCompacted(topic.configs())
                        ? Optional.of(
                            log.link(entry.id(), entry.position().logStart(), kept.beside(log)))
                        : Optional.empty()));
          });
    }
  }

  private static PluginException changed(String partition) {
    return PluginException.retryable(partition + " was moved or deleted during the backup.", null);
  }

  /** Returns the entries with their extents. */
  List<PartitionEntry> run(Optional<FoundBackup> previous, Consumer<Progress> progress) {
    return FileWork.get(
        "A partition can't be read",
        () -> {
          if (previous
              .filter(found -> found.manifest().keyId().equals(encoding.keyId()))
              .isPresent()) {
            reuse(ArchiveFolder.indexOf(previous.get(), kept.scratch()));
          }
          long total = estimateBytes();
          var done = new AtomicLong();
          var open = new ArrayDeque<>(replicas);
          while (!open.isEmpty()) {
            uploadGroup(
                open,
                bytes ->
                    progress.accept(
                        new Progress(
                            done.addAndGet(bytes), Math.max(total, done.get()), "uploading")));
          }
          var entries = new ArrayList<PartitionEntry>();
          for (Replica replica : replicas) {
            entries.add(entryOf(replica));
          }
          return entries;
        });
  }

  /** The size of a directory would include its indexes, which Kafka preallocates. */
  private long estimateBytes() throws IOException {
    long total = 0;
    for (Replica replica : replicas) {
      long stored =
          replica.log.segmentsFrom(replica.logStart).stream()
              .mapToLong(segment -> segment.file().toFile().length())
              .sum();
      total += Math.max(0, stored - replica.extents.stream().mapToLong(Extent::length).sum());
    }
    return total;
  }

  private void reuse(ArchiveIndex previous) throws IOException {
    Set<String> stored = Set.copyOf(folder.store().list(folder.data().prefix()));
    Map<PartitionId, PartitionEntry> earlier =
        previous.entries().stream().collect(Collectors.toMap(PartitionEntry::id, entry -> entry));
    for (Replica replica : replicas) {
      PartitionEntry entry = earlier.get(replica.wanted.id());
      if (entry != null
          && replica.linked.isEmpty()
          && entry.position().completeFrom() == 0
          && entry.position().end() <= replica.end()
          && !replica.log.hasDiverged(entry.position().end(), entry.position().lastEpoch())) {
        entry.extents().stream()
            .dropWhile(extent -> extent.to() <= replica.logStart)
            .takeWhile(extent ->
                extent.object().isExclusive()
                    && stored.contains(folder.root().prefix() + extent.object().stored().key()))
            .forEach(extent -> {
              replica.extents.add(extent);
              replica.next = extent.to();
            });
      }
    }
  }

  private void uploadGroup(Deque<Replica> open, LongConsumer progress) throws IOException {
    try (var links = new WorkFolders(folder.context().instance(), purpose + "-group")) {
      var group = new ArrayList<Replica>();
      var slices = new LinkedHashMap<PartitionId, List<LogSlice>>();
      long bytes = 0;
      while (bytes < GROUP_BYTES && !open.isEmpty()) {
        Replica replica = open.removeFirst();
        LogRange range = read(replica, links);
        group.add(replica);
        slices.put(replica.wanted.id(), range.slices());
        bytes += range.bytes();
      }
      Map<PartitionId, List<Extent>> uploaded = upload.upload(slices, progress);
      for (Replica replica : group) {
        replica.extents.addAll(uploaded.getOrDefault(replica.wanted.id(), List.of()));
        if (replica.next < replica.end()) {
          open.addFirst(replica);
        }
      }
    }
  }

  private static LogRange read(Replica replica, WorkFolders links) throws IOException {
    if (replica.next >= replica.end()) {
      return new LogRange(replica.next, replica.next, replica.next, List.of());
    }
    List<Segment> segments =
        replica.linked.isPresent()
            ? replica.linked.get()
            : replica.log.link(replica.wanted.id(), replica.next, links.beside(replica.log));
    LogRange range = LogRange.read(segments, replica.next, replica.end(), GROUP_BYTES);
    if (range.to() < replica.end() && range.bytes() < GROUP_BYTES) {
      throw PluginException.retryable(
          "This unit's replica of %s ends at offset %d, before the leader's."
              .formatted(replica.name, range.to()),
          null);
    }
    if (range.from() > replica.next) {
      // Retention has removed these records since the backup began, and so all earlier ones.
      replica.logStart = range.from();
      replica.extents.clear();
    }
    replica.next = range.to();
    return range;
  }

  private static PartitionEntry entryOf(Replica replica) throws IOException {
    ArchivePosition sampled = replica.wanted.position();
    var position =
        new ArchivePosition(
            sampled.leaderEpoch(),
            replica.logStart,
            sampled.end(),
            replica.log.epochOf(sampled.end() - 1),
            replica.linked.isPresent() ? sampled.end() : 0,
            sampled.through());
    return new PartitionEntry(
        replica.wanted.id(),
        position,
        replica.logStart,
        /* restarts= */ true,
        PartitionEntry.NO_GAP,
        List.copyOf(replica.extents),
        replica.wanted.watermarks());
  }

  @Override
  public void close() {
    kept.close();
  }
}
