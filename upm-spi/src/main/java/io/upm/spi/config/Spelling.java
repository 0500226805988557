package io.upm.spi.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Name suggestions ("did you mean") for a name that has a typo or other separators. */
public final class Spelling {
  private static final int MAX_SUGGESTIONS = 3;

  private Spelling() {}

  /** Returns the names that differ only in separators and case, or else the closest names. */
  public static List<String> meant(String written, Collection<String> names) {
    String plain = plain(written);
    List<String> same = names.stream().filter(name -> plain(name).equals(plain)).toList();
    // Allow about one typo in five letters, so that merely similar names aren't suggested.
    int maxDistance = Math.max(1, plain.length() / 5);
    return same.isEmpty()
        ? names.stream()
            .filter(name -> distance(plain, plain(name)) <= maxDistance)
            .sorted(Comparator.comparingInt(name -> distance(plain, plain(name))))
            .limit(MAX_SUGGESTIONS)
            .toList()
        : same;
  }

  /**
   * Whether a name differs from another only in separators and case, and in at most one added,
   * missing, replaced or swapped letter. This is stricter than {@link #meant}, because engines have
   * settings as close as {@code min_wal_size} and {@code max_wal_size}.
   */
  public static boolean isTypo(String written, String name) {
    String one = plain(written);
    String other = plain(name);
    int start = 0;
    while (start < one.length()
        && start < other.length()
        && one.charAt(start) == other.charAt(start)) {
      start++;
    }
    int oneEnd = one.length();
    int otherEnd = other.length();
    while (oneEnd > start
        && otherEnd > start
        && one.charAt(oneEnd - 1) == other.charAt(otherEnd - 1)) {
      oneEnd--;
      otherEnd--;
    }
    String typed = one.substring(start, oneEnd);
    String expected = other.substring(start, otherEnd);
    boolean swapped =
        typed.length() == 2 && new StringBuilder(typed).reverse().toString().equals(expected);
    // Names that differ in a digit are usually members of a series.
    return (swapped || (typed.length() <= 1 && expected.length() <= 1))
        && (typed + expected).chars().noneMatch(Character::isDigit);
  }

  private static String plain(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the Levenshtein distance. */
  private static int distance(String one, String other) {
    int[] row = new int[other.length() + 1];
    for (int column = 0; column < row.length; column++) {
      row[column] = column;
    }
    for (int line = 1; line <= one.length(); line++) {
      int diagonal = row[0];
      row[0] = line;
      for (int column = 1; column < row.length; column++) {
        int changed = diagonal + (one.charAt(line - 1) == other.charAt(column - 1) ? 0 : 1);
        diagonal = row[column];
        row[column] = Math.min(changed, 1 + Math.min(row[column], row[column - 1]));
      }
    }
    return row[other.length()];
  }
}
