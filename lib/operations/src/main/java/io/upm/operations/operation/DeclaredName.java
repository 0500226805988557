package io.upm.operations.operation;

import java.util.Locale;

/** Names the Database and DatabaseUser objects that clients create. */
public final class DeclaredName {
  /** Leaves room for the suffix of a database's owner. */
  private static final int MAX_LENGTH = 57;

  private DeclaredName() {}

  /** The object is named after the set too, because two sets may have databases of one name. */
  public static String of(String set, String nameInEngine) {
    String name = (set + "-" + nameInEngine).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return name.substring(0, Math.min(name.length(), MAX_LENGTH)).replaceFirst("-$", "");
  }

  /** Returns a name with a hash, for when {@link #of} gives that of another object. */
  public static String distinct(String set, String nameInEngine) {
    String name = of(set, nameInEngine);
    String suffix = "-%08x".formatted((set + "/" + nameInEngine).hashCode());
    return name.substring(0, Math.min(name.length(), MAX_LENGTH - suffix.length())) + suffix;
  }
}
