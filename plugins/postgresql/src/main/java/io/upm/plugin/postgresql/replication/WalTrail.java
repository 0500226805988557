package io.upm.plugin.postgresql.replication;

import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The position and the timeline history of one server's WAL. No two promotions get the same
 * timeline ({@link PostgresFailover}), so a timeline and a position identify the WAL completely.
 * Pure.
 *
 * @param timeline the latest timeline of which the server has any WAL
 * @param forks the switch point of each earlier timeline
 * @param end the end of the WAL on disk; on a standby the last record may be incomplete
 * @param replayed the position up to which the WAL is applied
 * @param oldest the start of the oldest segment that the server still has
 * @param newestTimeline the highest timeline that the server knows of
 */
record WalTrail(
    int timeline, Map<Integer, Long> forks, long end, long replayed, long oldest, int newest) {

  /** The greatest position has every acknowledged commit that any of the others has. */
  static final Comparator<WalTrail> ORDER =
      Comparator.comparingInt(WalTrail::timeline).thenComparingLong(WalTrail::end);

  WalTrail {
    forks = Map.copyOf(forks);
  }

  /** Whether the other WAL continues this one, taken up to the given position. */
  boolean leadsTo(WalTrail other, long position) {
    return other.forks.entrySet().containsAll(forks.entrySet())
        && (timeline == other.timeline || position <= other.forks.getOrDefault(timeline, -1L));
  }

  /** Returns where the first of the two left their last common timeline. */
  long parting(WalTrail other) {
    for (int common = timeline; common > 0; common--) {
      long own = common == timeline ? end : forks.getOrDefault(common, -1L);
      if (own >= 0 && other.forks.containsKey(common)) {
        return Math.min(own, other.forks.get(common));
      }
    }
    return 0;
  }

  /** Returns the switch points in a timeline history file. */
  static Map<Integer, Long> forks(String history) {
    return history
        .lines()
        .map(line -> line.strip().split("\\s+", 3))
        .filter(words -> words.length > 1 && words[0].matches("\\d+"))
        .collect(Collectors.toMap(words -> Integer.valueOf(words[0]), words -> position(words[1])));
  }

  /** Parses an LSN in the server's notation. Returns 0 for an empty one. */
  static long position(String lsn) {
    int slash = lsn.indexOf('/');
    return slash < 0
        ? 0
        : Long.parseLong(lsn, 0, slash, 16) << 32 | Long.parseLong(lsn.substring(slash + 1), 16);
  }

  /** Returns the start position of a WAL segment, from its file name. */
  static long beginning(String file, long bytesEach) {
    return (Long.parseLong(file, 8, 16, 16) << 32) + Long.parseLong(file, 16, 24, 16) * bytesEach;
  }

  static String lsn(long position) {
    return "%X/%X".formatted(position >>> 32, position & 0xFFFF_FFFFL);
  }

  @Override
  public String toString() {
    return lsn(end) + " on timeline " + timeline;
  }
}
