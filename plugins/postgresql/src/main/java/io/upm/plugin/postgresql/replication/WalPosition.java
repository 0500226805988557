package io.upm.plugin.postgresql.replication;

import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The position and the timeline history of one server's WAL. No two promotions get the same
 * timeline ({@link PostgresFailover}), so a timeline and a position identify the WAL completely.
 * Has no side effects.
 *
 * @param timeline the latest timeline of which the server has any WAL
 * @param forks the switch point of each earlier timeline
 * @param end the end of the WAL on disk; on a standby the last record may be incomplete
 * @param replayed the position up to which the WAL is applied
 * @param oldest the start of the oldest segment that the server still has
 * @param newestTimeline the highest timeline that the server knows of
 */
record WalPosition(
    int timeline,
    Map<Integer, Long> forks,
    long end,
    long replayed,
    long oldest,
    int newestTimeline) {

  /** The greatest position has every acknowledged commit that any of the others has. */
  static final Comparator<WalPosition> ORDER =
      Comparator.comparingInt(WalPosition::timeline).thenComparingLong(WalPosition::end);

  WalPosition {
    forks = Map.copyOf(forks);
  }

  /** Whether the other WAL continues this one, taken up to the given position. */
  boolean isAncestorOf(WalPosition other, long position) {
    return other.forks.entrySet().containsAll(forks.entrySet())
        && (timeline == other.timeline || position <= other.forks.getOrDefault(timeline, -1L));
  }

  /** Returns where the first of the two left their last common timeline. */
  long divergencePoint(WalPosition other) {
    for (int common = timeline; common > 0; common--) {
      long own = common == timeline ? end : forks.getOrDefault(common, -1L);
      if (own >= 0 && other.forks.containsKey(common)) {
        return Math.min(own, other.forks.get(common));
      }
    }
    return 0;
  }

  /** Returns the switch points in a timeline history file. */
  static Map<Integer, Long> parseHistory(String history) {
    return history
        .lines()
        .map(line -> line.strip().split("\\s+", 3))
        .filter(fields -> fields.length > 1 && fields[0].matches("\\d+"))
        .collect(
            Collectors.toMap(fields -> Integer.valueOf(fields[0]), fields -> parseLsn(fields[1])));
  }

  /** Parses an LSN in the server's notation. Returns 0 for an empty one. */
  static long parseLsn(String lsn) {
    int slash = lsn.indexOf('/');
    return slash < 0
        ? 0
        : Long.parseLong(lsn, 0, slash, 16) << 32 | Long.parseLong(lsn.substring(slash + 1), 16);
  }

  /** Returns the start position of a WAL segment, from its file name. */
  static long segmentStart(String file, long segmentSize) {
    return (Long.parseLong(file, 8, 16, 16) << 32) + Long.parseLong(file, 16, 24, 16) * segmentSize;
  }

  static String formatLsn(long position) {
    return "%X/%X".formatted(position >>> 32, position & 0xFFFF_FFFFL);
  }

  @Override
  public String toString() {
    return formatLsn(end) + " on timeline " + timeline;
  }
}
