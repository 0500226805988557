package io.upm.runtime.plan;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;

/** Computes a line diff in linear memory and bounded time. */
final class LineChanges {
  /** About a second's work. Myers' algorithm is quadratic for texts that have little in common. */
  private static final int MAX_COMPARISONS = 50_000_000;

  private LineChanges() {}

  /**
   * Returns removed lines with the prefix {@code "- "} and added lines with the prefix {@code "+
   * "}.
   */
  static List<String> between(String before, String after) {
    List<String> one = before.lines().toList();
    List<String> other = after.lines().toList();
    var removed = new BitSet();
    var added = new BitSet();
    try {
      for (Change change :
          new MyersDiffWithLinearSpace<>(new BoundedEquality()).computeDiff(one, other, null)) {
        removed.set(change.startOriginal, change.endOriginal);
        added.set(change.startRevised, change.endRevised);
      }
    } catch (TooDifferentException e) {
      removed.set(0, one.size());
      added.set(0, other.size());
    }
    var changes = new ArrayList<String>();
    int i = 0;
    int j = 0;
    while (i < one.size() || j < other.size()) {
      if (removed.get(i)) {
        changes.add("- " + one.get(i++));
      } else if (added.get(j)) {
        changes.add("+ " + other.get(j++));
      } else {
        i++;
        j++;
      }
    }
    return changes;
  }

  private static final class BoundedEquality implements BiPredicate<String, String> {
    private int comparisons;

    @Override
    public boolean test(String one, String other) {
      if (++comparisons > MAX_COMPARISONS) {
        throw new TooDifferentException();
      }
      return one.equals(other);
    }
  }

  private static final class TooDifferentException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
