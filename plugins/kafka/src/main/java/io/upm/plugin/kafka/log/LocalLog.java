package io.upm.plugin.kafka.log;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directory of a partition's replica, which a running broker may change at any time. */
public record LocalLog(Path directory) {
  /** Kafka writes the topic's id into this file when it opens the directory. */
  public static final String TOPIC_ID_FILE = "partition.metadata";

  /** The file with the first offset of each leader epoch. */
  public static final String EPOCHS_FILE = "leader-epoch-checkpoint";

  public static final int UNKNOWN_EPOCH = -1;

  private static final String REPLACED = ".log.deleted";
  private static final Pattern SEGMENT = Pattern.compile("\\d{20}\\.log(\\.deleted|\\.swap)?");
  private static final int OFFSET_DIGITS = 20;
  private static final int LINK_ATTEMPTS = 5;

  /** Finds a replica in a broker's log directories. */
  public static Optional<LocalLog> find(Collection<Path> logDirs, String topic, PartitionId id)
      throws IOException {
    return firstOf(logDirs.stream().map(one -> one.resolve(topic + "-" + id.index())).toList(), id);
  }

  /** Also finds a deleted topic's replica, which Kafka keeps for a minute under another name. */
  public static Optional<LocalLog> findDeleted(
      Collection<Path> logDirs, String topic, PartitionId id) throws IOException {
    var candidates = new ArrayList<Path>();
    for (Path logDir : logDirs) {
      candidates.add(logDir.resolve(topic + "-" + id.index()));
      try (DirectoryStream<Path> deleted =
          Files.newDirectoryStream(logDir, "*-%d.*-delete".formatted(id.index()))) {
        deleted.forEach(candidates::add);
      }
    }
    return firstOf(candidates, id);
  }

  private static Optional<LocalLog> firstOf(List<Path> directories, PartitionId id)
      throws IOException {
    for (Path directory : directories) {
      var log = new LocalLog(directory);
      if (log.belongsTo(id)) {
        return Optional.of(log);
      }
    }
    return Optional.empty();
  }

  private boolean belongsTo(PartitionId id) throws IOException {
    return id.equals(PartitionId.METADATA)
        || lines(TOPIC_ID_FILE).contains("topic_id: " + id.topic());
  }

  private List<String> lines(String file) throws IOException {
    try {
      return Files.readAllLines(directory.resolve(file));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Returns the leader epoch of a record, which with its offset identifies it on all replicas. */
  public int epochOf(long offset) throws IOException {
    return lines(EPOCHS_FILE).stream()
        .map(line -> line.split(" ", -1))
        .filter(entry -> entry.length == 2 && Long.parseLong(entry[1]) <= offset)
        .mapToInt(entry -> Integer.parseInt(entry[0]))
        .max()
        .orElse(UNKNOWN_EPOCH);
  }

  /** Whether an unclean election has replaced the record that this log had before an offset. */
  public boolean hasDiverged(long end, int epochBeforeEnd) throws IOException {
    int epoch = epochOf(end - 1);
    return epoch != UNKNOWN_EPOCH && epochBeforeEnd != UNKNOWN_EPOCH && epoch != epochBeforeEnd;
  }

  /** Returns the segments from the one with an offset on. Kafka may replace their files. */
  public List<Segment> segmentsFrom(long offset) throws IOException {
    return select(names(), offset, name -> name.endsWith(Segment.LOG));
  }

  /**
   * Hard-links those segments into a folder on the same volume, so that neither retention nor
   * compaction changes them. The links keep their disk space in use.
   */
  public List<Segment> link(PartitionId id, long offset, Path folder) throws IOException {
    return link(id, folder, names -> select(names, offset, name -> name.endsWith(Segment.LOG)));
  }

  /** Like {@link #link}, but prefers the segments that Kafka has removed in the last minute. */
  public List<Segment> linkWithRemoved(PartitionId id, long offset, Path folder)
      throws IOException {
    return link(
        id,
        folder,
        names ->
            select(names, offset, name -> name.endsWith(Segment.LOG) || name.endsWith(REPLACED)));
  }

  /** While the cleaner swaps segments, a listing may lack both the old ones and the new one. */
  private List<Segment> link(
      PartitionId id, Path folder, Function<SortedSet<String>, List<Segment>> selection)
      throws IOException {
    for (int attempt = 0; attempt < LINK_ATTEMPTS; attempt++) {
      SortedSet<String> names = names();
      Path links = Files.createTempDirectory(folder, "");
      var linked = new ArrayList<Segment>();
      try {
        for (Segment segment : selection.apply(names)) {
          Path link =
              Files.createLink(Segment.in(links, segment.baseOffset()).file(), segment.file());
          linked.add(new Segment(segment.baseOffset(), link, segment.index()));
        }
      } catch (NoSuchFileException replaced) {
        continue;
      }
      if (names.stream().noneMatch(name -> name.endsWith(".swap"))
          && names.equals(names())
          && belongsTo(id)) {
        return linked;
      }
    }
    throw new IOException("the segments of %s keep changing".formatted(directory.getFileName()));
  }

  private SortedSet<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(SEGMENT.asMatchPredicate())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  /** A removed segment sorts after the one that has replaced it, and so takes its place. */
  private List<Segment> select(SortedSet<String> names, long offset, Predicate<String> isWanted) {
    var segments = new TreeMap<Long, Segment>();
    for (String name : names.stream().filter(isWanted).toList()) {
      long base = Long.parseLong(name.substring(0, OFFSET_DIGITS));
      segments.put(
          base,
          new Segment(
              base,
              directory.resolve(name),
              directory.resolve(name.replace(Segment.LOG, Segment.INDEX))));
    }
    return List.copyOf(
        segments.tailMap(Objects.requireNonNullElse(segments.floorKey(offset), offset)).values());
  }
}
