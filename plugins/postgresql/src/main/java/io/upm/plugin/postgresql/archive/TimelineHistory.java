package io.upm.plugin.postgresql.archive;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A timeline history file such as {@code 00000003.history}, in the format that timeline.c
 * describes. Has no side effects.
 *
 * @param timeline the timeline whose ancestors it lists
 * @param text its content
 */
public record TimelineHistory(long timeline, String text) {
  /** The whole content of the history file of a timeline that a promotion must skip. */
  public static final String SKIPPED_TIMELINE =
      "# skipped: another server may have had this timeline";

  public static final String SUFFIX = ".history";

  /**
   * The prefix of the reason in the entry that a restore adds. The archive generation of the
   * restored data follows it.
   */
  private static final String RESTORED_AS = "upm.life=";

  /** The switch point at which an ancestor timeline was left. */
  public record Fork(long parent, long lsn) {}

  public static TimelineHistory of(String name, String text) {
    return new TimelineHistory(Long.parseLong(name, 0, 8, 16), text);
  }

  public String name() {
    return String.format(Locale.ROOT, "%08X%s", timeline, SUFFIX);
  }

  /** Returns the switch points, oldest first. */
  public List<Fork> forks() {
    return entries().stream().map(Entry::fork).toList();
  }

  /**
   * Corrects the history that a point-in-time recovery has just written, and records the new
   * archive generation in it. PostgreSQL names the target timeline as the parent, even if the
   * recovery stopped before that timeline began. The WAL summarizer and pg_rewind then look for WAL
   * that never existed.
   */
  public TimelineHistory afterRestore(String generation) {
    var entries = new ArrayList<>(entries());
    Entry last = entries.removeLast();
    long parent = last.fork().parent();
    while (!entries.isEmpty() && entries.getLast().fork().lsn() > last.fork().lsn()) {
      parent = entries.removeLast().fork().parent();
    }
    entries.add(
        new Entry(
            new Fork(parent, last.fork().lsn()), RESTORED_AS + generation + " " + last.reason()));
    return new TimelineHistory(
        timeline, entries.stream().map(Entry::line).collect(Collectors.joining()));
  }

  /** Returns the {@link ArchiveGeneration} that the last restore among its ancestors recorded. */
  Optional<String> restoredGeneration() {
    return entries().reversed().stream()
        .map(Entry::reason)
        .filter(reason -> reason.startsWith(RESTORED_AS))
        .map(reason -> reason.substring(RESTORED_AS.length()).split(" ", 2)[0])
        .findFirst();
  }

  /** In a history that was not corrected, returns the last ancestor that ends before it begins. */
  OptionalLong lastUnreachedTimeline() {
    List<Fork> forks = forks();
    return IntStream.range(1, forks.size())
        .filter(index -> forks.get(index).lsn() < forks.get(index - 1).lsn())
        .mapToLong(index -> forks.get(index).parent())
        .max();
  }

  /** Returns the history of an earlier timeline, or empty if that is not an ancestor. */
  Optional<TimelineHistory> ofAncestor(long ancestor) {
    return forkFrom(ancestor)
        .map(_ ->
            new TimelineHistory(
                ancestor,
                entries().stream()
                    .takeWhile(entry -> entry.fork().parent() != ancestor)
                    .map(Entry::line)
                    .collect(Collectors.joining())));
  }

  Optional<Fork> forkFrom(long ancestor) {
    return forks().stream().filter(fork -> fork.parent() == ancestor).findFirst();
  }

  private record Entry(Fork fork, String reason) {
    String line() {
      return fork.parent() + "\t" + BasePoint.formatLsn(fork.lsn()) + "\t" + reason + "\n";
    }
  }

  private List<Entry> entries() {
    return text.lines()
        .map(line -> line.split("\t", 3))
        .filter(fields -> fields.length == 3 && fields[0].matches("\\d+"))
        .map(fields ->
            new Entry(new Fork(Long.parseLong(fields[0]), BasePoint.lsn(fields[1])), fields[2]))
        .toList();
  }
}
