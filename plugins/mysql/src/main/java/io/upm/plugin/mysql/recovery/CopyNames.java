package io.upm.plugin.mysql.recovery;

import java.sql.SQLException;

/** Finds another name for an object whose own name is taken. */
final class CopyNames {
  private static final int MAX_LENGTH = 64;

  /** A file's name has at most 255 bytes, including a partition's name and the extension. */
  private static final int MAX_FILE_NAME = 200;

  private CopyNames() {}

  @FunctionalInterface
  interface Lookup {
    boolean isTaken(String name) throws SQLException;
  }

  static String ownOrFirstFree(String name, Lookup lookup) throws SQLException {
    return lookup.isTaken(name) ? firstFree(name, lookup) : name;
  }

  /** Tries NAME_recovered, NAME_recovered_2, and so on. */
  static String firstFree(String name, Lookup lookup) throws SQLException {
    String candidate = withSuffix(name, "_recovered");
    for (int number = 2; lookup.isTaken(candidate); number++) {
      candidate = withSuffix(name, "_recovered_" + number);
    }
    return candidate;
  }

  /** In a file's name, a special character takes up to five bytes. */
  private static String withSuffix(String name, String suffix) {
    String whole = name + suffix;
    return whole.length() <= MAX_LENGTH
            && whole.replaceAll("\\W", "@0000").length() <= MAX_FILE_NAME
        ? whole
        : withSuffix(name.substring(0, name.length() - 1), suffix);
  }
}
