package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveIndex;
import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.backup.KafkaBackup;
import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.store.EncryptionKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the indexes of a backup and of the rounds after it, up to a target. That yields the
 * cluster's metadata at the target, and what each partition needs, before any record is downloaded.
 * The indexes stay in a scratch folder, because those of a day may not fit into the agent's heap.
 */
final class ArchiveReplay {
  /** The brokers' clocks may differ from that of the backup's unit. */
  private static final Duration OVERLAP = Duration.ofMinutes(1);

  /** By then, a deleted topic's last records are either archived or lost. */
  private static final Duration DELETION_HORIZON = Duration.ofMinutes(10);

  private final ArchiveFolder folder;
  private final KafkaTarget target;
  private final Path scratch;
  private final Predicate<TopicMetadata> isRequested;
  private final ClusterMetadata metadata = new ClusterMetadata();
  private final Map<PartitionId, PartitionHistory> histories = new HashMap<>();
  private final List<SavedIndex> indexes = new ArrayList<>();
  private final Set<ExcludedTopics> exclusions = new HashSet<>();
  private long metadataEnd;
  private boolean hasMetadataOfTarget;
  private boolean needsRounds;

  /** A downloaded index, and the key of its objects. */
  private record SavedIndex(Path file, Optional<EncryptionKey> key) {
    ArchiveIndex read() {
      return FileWork.get("An index can't be read", () -> ArchiveIndex.read(file));
    }
  }

  /** Parts of one object, in the order in which their partitions need them. */
  record Download(Extent.DataObject object, Optional<EncryptionKey> key, List<Part> parts) {}

  /** An extent of a partition. */
  record Part(PartitionId partition, Extent extent) {}

  /** The internal topics are always requested. */
  ArchiveReplay(
      ArchiveFolder folder,
      KafkaTarget target,
      Predicate<TopicMetadata> isRequested,
      Path scratch) {
    this.folder = folder;
    this.target = target;
    this.isRequested = isRequested;
    this.scratch = scratch;
  }

  void read(FoundBackup backup) throws IOException {
    Path records = scratch.resolve(KafkaBackup.METADATA);
    backup.getFile(KafkaBackup.METADATA, records, _ -> {});
    metadata.applyAll(records);
    ArchiveIndex first = apply(save(backup));
    metadataEnd = Objects.requireNonNull(first.positions().get(PartitionId.METADATA)).end();
    needsRounds = target.time().isAfter(first.time());
    Instant last = needsRounds ? folder.lastRound().orElse(Instant.EPOCH) : Instant.EPOCH;
    Instant start = first.time().minus(OVERLAP);
    for (Instant hour = start.truncatedTo(ChronoUnit.HOURS);
        !hour.isAfter(last);
        hour = hour.plus(Duration.ofHours(1))) {
      folder.context().progress(new Progress(0, 0, "reading the archive's indexes"));
      if (readRounds(
          folder.roundsInHourOf(hour).stream()
              .filter(round -> ArchiveFolder.timeOf(round).isAfter(start))
              .toList())) {
        return;
      }
    }
  }

  /** Returns whether no later round is needed. */
  private boolean readRounds(List<Place> rounds) throws IOException {
    int parallelism = 2 * ParallelTransfers.parallelismOf(folder.context().instance());
    try (var transfers =
        new ParallelTransfers<>(
            rounds.iterator(), parallelism, round -> folder.find(round).map(this::save))) {
      for (Place round : rounds) {
        Optional<SavedIndex> saved = transfers.next();
        if (saved.isPresent()) {
          apply(saved.get());
        }
        Instant time = ArchiveFolder.timeOf(round);
        if (time.isAfter(target.time())
            && historyOf(PartitionId.METADATA).isArchivedPastTarget()
            && (findUnfinished().isEmpty()
                || (target.deletedTopic().isPresent()
                    && time.isAfter(target.time().plus(DELETION_HORIZON))))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Downloads an index, and its extents of the metadata log. Several of these run at once. */
  private SavedIndex save(FoundBackup published) {
    Path file = scratch.resolve("index-" + ArchiveFolder.nameOf(published.place()));
    published.getFile(ArchiveIndex.NAME, file, _ -> {});
    var saved = new SavedIndex(file, published.key());
    saved.read().entries().stream()
        .filter(entry -> entry.id().equals(PartitionId.METADATA))
        .flatMap(entry -> entry.extents().stream().map(Extent::object))
        .distinct()
        .forEach(object -> folder.download(object, published.key(), fileOf(object)));
    return saved;
  }

  private Path fileOf(Extent.DataObject metadataObject) {
    return scratch.resolve(metadataObject.stored().key().replace('/', '_'));
  }

  private ArchiveIndex apply(SavedIndex saved) throws IOException {
    ArchiveIndex index = saved.read();
    boolean wasComplete = historyOf(PartitionId.METADATA).isArchivedPastTarget();
    for (PartitionEntry entry : index.entries()) {
      List<Extent> added = historyOf(entry.id()).accept(entry, index.time(), indexes.size());
      if (entry.id().equals(PartitionId.METADATA)) {
        applyMetadata(added);
      }
    }
    if (!index.time().isAfter(target.time())) {
      exclusions.clear();
    }
    if (!wasComplete) {
      exclusions.add(index.excluded());
    }
    indexes.add(saved);
    return index;
  }

  private void applyMetadata(List<Extent> extents) throws IOException {
    for (Extent extent : extents) {
      try (BatchCursor batches = BatchCursor.open(fileOf(extent.object()))) {
        batches.seek(extent.position());
        while (!hasMetadataOfTarget
            && batches.next()
            && batches.position() < extent.position() + extent.length()) {
          if (batches.baseOffset() > metadataEnd) {
            throw PluginException.user(
                "%s can't be restored, because the archive lacks the cluster's metadata before %s. Use a later backup, or an earlier time."
                    .formatted(target.time(), Instant.ofEpochMilli(batches.maxTimestamp())));
          }
          hasMetadataOfTarget = batches.maxTimestamp() > target.time().toEpochMilli();
          if (!hasMetadataOfTarget && batches.nextOffset() > metadataEnd) {
            metadata.apply(batches);
            metadataEnd = batches.nextOffset();
          }
        }
      }
    }
  }

  /** Returns the state at the target. */
  ClusterMetadata metadata() {
    return metadata;
  }

  PartitionHistory historyOf(PartitionId id) {
    return histories.computeIfAbsent(id, _ -> new PartitionHistory(target.millisFor(id)));
  }

  private Stream<TopicMetadata> requested() {
    ClusterMetadata.View view = metadata.view();
    return Stream.concat(
            view.topics().stream(),
            view.deletions().stream()
                .map(ClusterMetadata.Deletion::topic)
                .filter(topic -> target.deletedTopic().equals(Optional.of(topic.id()))))
        .filter(topic -> topic.isInternal() || isRequested.test(topic));
  }

  private boolean isIncluded(TopicMetadata topic) {
    return exclusions.stream().allMatch(excluded -> TopicPolicy.includes(topic, excluded));
  }

  /** Returns the requested topics that the archive has, including the internal ones. */
  List<TopicMetadata> topics() {
    return requested().filter(this::isIncluded).toList();
  }

  List<TopicMetadata> omittedTopics() {
    return requested().filter(topic -> !isIncluded(topic)).toList();
  }

  /** Returns the partitions whose archive ends before the target, and where. */
  SortedMap<String, Instant> findUnfinished() {
    var found = new TreeMap<String, Instant>();
    if (needsRounds) {
      find(history -> !history.isArchivedPastTarget())
          .forEach((name, history) -> found.put(name, history.archivedUntil()));
    }
    return found;
  }

  /** Returns the metadata, and the requested partitions by their names, that match. */
  SortedMap<String, PartitionHistory> find(Predicate<PartitionHistory> filter) {
    var found = new TreeMap<>(Map.of("the metadata", historyOf(PartitionId.METADATA)));
    for (TopicMetadata topic : topics()) {
      topic
          .partitions()
          .forEach(one -> found.put(topic.nameOf(one.id()).toString(), historyOf(one.id())));
    }
    found.values().removeIf(filter.negate());
    return found;
  }

  /**
   * Reads the indexes again, one at a time, and returns what some partitions need of their objects.
   */
  Stream<Download> downloads(Set<PartitionId> partitions) {
    var repeated = new HashMap<PartitionId, PartitionHistory>();
    return IntStream.range(0, indexes.size())
        .boxed()
        .flatMap(number -> {
          ArchiveIndex index = indexes.get(number).read();
          var parts =
              new TreeMap<Extent.DataObject, List<Part>>(
                  Comparator.comparing(object -> object.stored().key()));
          for (PartitionEntry entry :
              index.entries().stream().filter(one -> partitions.contains(one.id())).toList()) {
            repeated
                .computeIfAbsent(entry.id(), id -> new PartitionHistory(target.millisFor(id)))
                .accept(entry, index.time(), number)
                .stream()
                .filter(extent -> historyOf(entry.id()).needs(extent, number))
                .forEach(extent ->
                    parts
                        .computeIfAbsent(extent.object(), _ -> new ArrayList<>())
                        .add(new Part(entry.id(), extent)));
          }
          return parts.entrySet().stream()
              .map(one -> new Download(one.getKey(), indexes.get(number).key(), one.getValue()));
        });
  }
}
