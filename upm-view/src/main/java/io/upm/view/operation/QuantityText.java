package io.upm.view.operation;

import io.upm.view.ViewException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads sizes and CPU amounts as people type them, and returns Kubernetes quantities. */
public final class QuantityText {
  private static final Pattern SIZE =
      Pattern.compile("(?i)(\\d{1,9}(?:\\.\\d{1,3})?) *([MGTP])(i?B?)");

  private QuantityText() {}

  /**
   * Reads a size. Only Kubernetes' own {@code 10G} is decimal; {@code 10GB} and {@code 10g} mean
   * {@code 10Gi}.
   */
  public static String size(String text) {
    Matcher size = SIZE.matcher(text.strip());
    if (!size.matches() || Double.parseDouble(size.group(1)) == 0) {
      throw new ViewException(
          ViewException.Kind.INVALID, "'%s' is not a size such as 512Mi or 10Gi".formatted(text));
    }
    String unit = size.group(2).toUpperCase(Locale.ROOT);
    boolean decimal = size.group(3).isEmpty() && unit.equals(size.group(2));
    return size.group(1) + unit + (decimal ? "" : "i");
  }

  /** Reads a number of cores or millicores. */
  public static String cpu(String text) {
    String amount = text.strip().toLowerCase(Locale.ROOT).replaceFirst(" +m$", "m");
    if (!amount.matches("\\d{1,4}(\\.\\d{1,3})?|\\d{1,7}m") || !amount.matches(".*[1-9].*")) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "'%s' is not a CPU amount such as 2, 0.5 or 500m".formatted(text));
    }
    // No node could run such a Pod, and the set would be down until the value is corrected.
    if (amount.matches("\\d{3,}")) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "'%1$s' is ambiguous: write %1$sm for millicores, or %1$s.0 for cores".formatted(amount));
    }
    return amount;
  }
}
