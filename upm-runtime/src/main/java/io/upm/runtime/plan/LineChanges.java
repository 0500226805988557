package io.upm.runtime.plan;

import java.util.ArrayList;
import java.util.List;

/** Computes a line diff with the longest common subsequence algorithm. */
final class LineChanges {
  private LineChanges() {}

  /**
   * Returns removed lines with the prefix {@code "- "} and added lines with the prefix {@code "+
   * "}.
   */
  static List<String> between(String before, String after) {
    List<String> one = before.lines().toList();
    List<String> other = after.lines().toList();
    int[][] commonLengths = commonLengths(one, other);
    var changes = new ArrayList<String>();
    int i = 0;
    int j = 0;
    while (i < one.size() || j < other.size()) {
      if (i < one.size() && j < other.size() && one.get(i).equals(other.get(j))) {
        i++;
        j++;
      } else if (i < one.size()
          && (j == other.size() || commonLengths[i + 1][j] >= commonLengths[i][j + 1])) {
        changes.add("- " + one.get(i++));
      } else {
        changes.add("+ " + other.get(j++));
      }
    }
    return changes;
  }

  /** Returns the length of the longest common subsequence for each pair of suffixes. */
  private static int[][] commonLengths(List<String> one, List<String> other) {
    int[][] commonLengths = new int[one.size() + 1][other.size() + 1];
    for (int i = one.size() - 1; i >= 0; i--) {
      for (int j = other.size() - 1; j >= 0; j--) {
        commonLengths[i][j] =
            one.get(i).equals(other.get(j))
                ? commonLengths[i + 1][j + 1] + 1
                : Math.max(commonLengths[i + 1][j], commonLengths[i][j + 1]);
      }
    }
    return commonLengths;
  }
}
