package io.upm.plugin.mysql.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A set of numbers, stored as ascending intervals that neither overlap nor touch. */
record Intervals(List<Interval> list) {
  static final Intervals NONE = new Intervals(List.of());

  /** An interval that includes both ends. */
  record Interval(long first, long last) {}

  Intervals {
    list = List.copyOf(list);
  }

  static Intervals of(List<Interval> unordered) {
    var sorted = new ArrayList<>(unordered);
    sorted.sort(Comparator.comparingLong(Interval::first));
    var merged = new ArrayList<Interval>();
    for (Interval next : sorted) {
      Interval before = merged.isEmpty() ? null : merged.getLast();
      if (before != null && next.first() - 1 <= before.last()) {
        merged.set(
            merged.size() - 1, new Interval(before.first(), Math.max(before.last(), next.last())));
      } else {
        merged.add(next);
      }
    }
    return new Intervals(merged);
  }

  boolean isEmpty() {
    return list.isEmpty();
  }

  boolean contains(long number) {
    for (Interval interval : list) {
      if (number <= interval.last()) {
        return number >= interval.first();
      }
    }
    return false;
  }

  Intervals plus(Intervals other) {
    var all = new ArrayList<>(list);
    all.addAll(other.list);
    return of(all);
  }

  Intervals minus(Intervals other) {
    var rest = new ArrayList<Interval>();
    int from = 0;
    for (Interval mine : list) {
      long first = mine.first();
      // Intervals that end before this one starts can't affect a later one either.
      while (from < other.list.size() && other.list.get(from).last() < first) {
        from++;
      }
      for (int at = from;
          at < other.list.size() && other.list.get(at).first() <= mine.last();
          at++) {
        Interval hole = other.list.get(at);
        if (hole.first() > first) {
          rest.add(new Interval(first, hole.first() - 1));
        }
        first = hole.last() + 1;
        if (first <= hole.last()) {
          // The addition overflowed: the hole ends at the largest possible number.
          return new Intervals(rest);
        }
      }
      if (first <= mine.last()) {
        rest.add(new Interval(first, mine.last()));
      }
    }
    return new Intervals(rest);
  }

  long count() {
    long sum = 0;
    for (Interval interval : list) {
      sum = GtidSet.saturatedAdd(sum, interval.last() - interval.first() + 1);
    }
    return sum;
  }

  @Override
  public String toString() {
    var text = new StringBuilder();
    for (Interval interval : list) {
      text.append(':').append(interval.first());
      if (interval.last() > interval.first()) {
        text.append('-').append(interval.last());
      }
    }
    return text.toString();
  }
}
