package io.upm.operations;

import java.util.List;
import java.util.Locale;

/** Formats a number of bytes for people. */
public final class SizeText {
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

  private SizeText() {}

  public static String format(long bytes) {
    int unit =
        Math.min(UNITS.size() - 1, (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
    return unit == 0
        ? bytes + " B"
        : String.format(Locale.ROOT, "%.1f %s", bytes / Math.pow(1024, unit), UNITS.get(unit));
  }
}
