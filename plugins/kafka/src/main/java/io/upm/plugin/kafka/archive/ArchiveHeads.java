package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.log.PartitionId;
import io.upm.records.catalog.ArchiveReport.Gap;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the last round of each broker. It downloads a round only once. Not thread-safe. */
public final class ArchiveHeads {
  private final Map<Integer, Head> heads = new HashMap<>();
  private final Set<Integer> brokers = new TreeSet<>();
  private boolean isListed;

  /** What a broker's last round says about all its rounds. */
  public record Head(
      Instant time,
      Map<PartitionId, ArchivePosition> positions,
      List<JournalEntry> journal,
      List<Gap> gaps) {
    static Head of(ArchiveIndex index) {
      return new Head(index.time(), index.positions(), index.journal(), index.gaps());
    }
  }

  /** Reads the heads of the live brokers, and of all that had one at the first call. */
  public void refresh(ArchiveFolder folder, Set<Integer> live, Path scratch) {
    if (!isListed) {
      brokers.addAll(folder.brokers());
      isListed = true;
    }
    brokers.addAll(live);
    for (int broker : brokers) {
      folder
          .lastRoundOf(broker)
          .filter(round ->
              of(broker)
                  .filter(known -> !known.time().isBefore(ArchiveFolder.timeOf(round)))
                  .isEmpty())
          .flatMap(folder::findTrusted)
          .flatMap(round ->
              ArchiveFolder.unlessRefused(() -> Optional.of(ArchiveFolder.indexOf(round, scratch))))
          .ifPresent(index -> put(broker, index));
    }
  }

  void put(int broker, ArchiveIndex index) {
    heads.put(broker, Head.of(index));
  }

  Optional<Head> of(int broker) {
    return Optional.ofNullable(heads.get(broker));
  }

  public List<Head> all() {
    return List.copyOf(heads.values());
  }

  Optional<ArchivePosition> positionOf(PartitionId id) {
    return heads.values().stream()
        .flatMap(head -> Stream.ofNullable(head.positions().get(id)))
        .reduce(ArchivePosition::later);
  }
}
