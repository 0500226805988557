package io.upm.plugin.postgresql.replication;

import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The write-ahead log of one server. No two openings of a primary get the same timeline ({@link
 * Takeover}), so timeline and position say all about it. Pure.
 *
 * @param timeline the latest of which it has any WAL
 * @param forks where each timeline before that one was left
 * @param end up to where it is on disk; on a standby the last record may be incomplete
 * @param replayed up to where it is in the data
 * @param oldest where the first file begins that it still has
 * @param newest the highest timeline of which it has heard
 */
record WalTrail(
    int timeline, Map<Integer, Long> forks, long end, long replayed, long oldest, int newest) {

  /** The last one has each acknowledged commit that any of them has. */
  static final Comparator<WalTrail> ORDER =
      Comparator.comparingInt(WalTrail::timeline).thenComparingLong(WalTrail::end);

  WalTrail {
    forks = Map.copyOf(forks);
  }

  /** Whether the other one's log goes on from this one's, taken up to a position. */
  boolean leadsTo(WalTrail other, long position) {
    return other.forks.entrySet().containsAll(forks.entrySet())
        && (timeline == other.timeline || position <= other.forks.getOrDefault(timeline, -1L));
  }

  /** Where the last timeline that both have was left by the first of them. */
  long parting(WalTrail other) {
    for (int common = timeline; common > 0; common--) {
      long own = common == timeline ? end : forks.getOrDefault(common, -1L);
      if (own >= 0 && other.forks.containsKey(common)) {
        return Math.min(own, other.forks.get(common));
      }
    }
    return 0;
  }

  /** The forks in a timeline's history file. */
  static Map<Integer, Long> forks(String history) {
    return history
        .lines()
        .map(line -> line.strip().split("\\s+", 3))
        .filter(words -> words.length > 1 && words[0].matches("\\d+"))
        .collect(Collectors.toMap(words -> Integer.valueOf(words[0]), words -> position(words[1])));
  }

  /** Of an LSN as the server writes it; 0 for none. */
  static long position(String lsn) {
    int slash = lsn.indexOf('/');
    return slash < 0
        ? 0
        : Long.parseLong(lsn, 0, slash, 16) << 32 | Long.parseLong(lsn.substring(slash + 1), 16);
  }

  /** Where a file of the log begins, by its name. */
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
