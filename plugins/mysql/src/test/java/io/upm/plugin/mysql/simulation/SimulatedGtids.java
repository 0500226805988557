package io.upm.plugin.mysql.simulation;

import io.upm.plugin.mysql.client.GtidSet;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A fast GTID set, for tests that add thousands of GTIDs per second. */
final class SimulatedGtids {
  private static final int MOST = 1 << 13;

  /** A range of consecutive numbers from one origin. The same ranges recur in all histories. */
  private record Span(int origin, int first, int last) {}

  private static final Map<Span, GtidSet> SPANS = new ConcurrentHashMap<>();

  private static final Map<Integer, String> UUIDS = new ConcurrentHashMap<>();

  private final BitSet keys = new BitSet();
  private GtidSet set = GtidSet.EMPTY;
  private boolean current = true;

  static String uuid(int origin) {
    return UUIDS.computeIfAbsent(origin, "%08x-0000-0000-0000-000000000000"::formatted);
  }

  static GtidSet name(Transaction one) {
    return SPANS.computeIfAbsent(
        new Span(one.origin(), one.number(), one.number()), SimulatedGtids::parse);
  }

  boolean add(Transaction one) {
    int key = key(one);
    if (keys.get(key)) {
      return false;
    }
    keys.set(key);
    current = false;
    return true;
  }

  boolean contains(Transaction one) {
    return keys.get(key(one));
  }

  void addAll(SimulatedGtids others) {
    keys.or(others.keys);
    current = false;
  }

  void clear() {
    keys.clear();
    set = GtidSet.EMPTY;
    current = true;
  }

  /** Returns the lowest unused number of an origin. */
  int free(int origin) {
    return keys.nextClearBit(origin * MOST + 1) - origin * MOST;
  }

  /** Whether this set has GTIDs of that origin that the other set lacks. */
  boolean hasMoreOf(int origin, SimulatedGtids others) {
    for (int key = keys.nextSetBit(origin * MOST);
        key >= 0 && key < (origin + 1) * MOST;
        key = keys.nextSetBit(key + 1)) {
      if (!others.keys.get(key)) {
        return true;
      }
    }
    return false;
  }

  GtidSet set() {
    if (!current) {
      set = GtidSet.EMPTY;
      int first = keys.nextSetBit(0);
      while (first >= 0) {
        int end = keys.nextClearBit(first);
        var span = new Span(first / MOST, first % MOST, (end - 1) % MOST);
        GtidSet more = SPANS.computeIfAbsent(span, SimulatedGtids::parse);
        set = set.isEmpty() ? more : set.plus(more);
        first = keys.nextSetBit(end);
      }
      current = true;
    }
    return set;
  }

  private static GtidSet parse(Span span) {
    return GtidSet.parse("%s:%d-%d".formatted(uuid(span.origin()), span.first(), span.last()));
  }

  private static int key(Transaction one) {
    return one.origin() * MOST + one.number();
  }
}
