package io.upm.plugin.redis.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** An immutable set of hash slots. */
final class Slots {
  /** The number of hash slots in a cluster. */
  static final int COUNT = 16384;

  static final Slots NONE = new Slots(new BitSet());

  static final Slots ALL = range(0, COUNT - 1);

  private final BitSet bits;

  private Slots(BitSet bits) {
    this.bits = bits;
  }

  static Slots range(int first, int last) {
    var bits = new BitSet(COUNT);
    bits.set(first, last + 1);
    return new Slots(bits);
  }

  /** Parses numbers and ranges, such as {@code 0-99,200}. */
  static Slots parse(String text) {
    Slots slots = NONE;
    for (String part : text.split(",", -1)) {
      if (!part.isEmpty()) {
        int dash = part.indexOf('-');
        int first = Integer.parseInt(dash < 0 ? part : part.substring(0, dash));
        int last = dash < 0 ? first : Integer.parseInt(part.substring(dash + 1));
        slots = slots.plus(range(first, last));
      }
    }
    return slots;
  }

  boolean isEmpty() {
    return bits.isEmpty();
  }

  int count() {
    return bits.cardinality();
  }

  boolean contains(int slot) {
    return bits.get(slot);
  }

  Slots plus(Slots others) {
    BitSet sum = copy();
    sum.or(others.bits);
    return new Slots(sum);
  }

  Slots minus(Slots others) {
    BitSet rest = copy();
    rest.andNot(others.bits);
    return new Slots(rest);
  }

  Slots and(Slots others) {
    BitSet both = copy();
    both.and(others.bits);
    return new Slots(both);
  }

  /** The lowest slots, up to the given number. */
  Slots first(int limit) {
    return of(bits.stream().limit(limit));
  }

  /** The highest slots, up to the given number. */
  Slots last(int limit) {
    return of(bits.stream().skip(Math.max(0, count() - limit)));
  }

  IntStream stream() {
    return bits.stream();
  }

  /** Returns each range as its first and last slot. */
  List<int[]> ranges() {
    var ranges = new ArrayList<int[]>();
    int first = bits.nextSetBit(0);
    while (first >= 0) {
      int end = bits.nextClearBit(first);
      ranges.add(new int[] {first, end - 1});
      first = bits.nextSetBit(end);
    }
    return ranges;
  }

  private static Slots of(IntStream slots) {
    var bits = new BitSet(COUNT);
    slots.forEach(bits::set);
    return new Slots(bits);
  }

  private BitSet copy() {
    return (BitSet) bits.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Slots slots && slots.bits.equals(bits);
  }

  @Override
  public int hashCode() {
    return bits.hashCode();
  }

  /** Returns the format that {@link #parse} accepts. */
  @Override
  public String toString() {
    return String.join(
        ",",
        ranges().stream()
            .map(range -> range[0] == range[1] ? "" + range[0] : range[0] + "-" + range[1])
            .toList());
  }
}
