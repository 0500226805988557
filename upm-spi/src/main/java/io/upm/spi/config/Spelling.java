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
