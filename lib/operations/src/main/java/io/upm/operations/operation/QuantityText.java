package io.upm.operations.operation;

import io.upm.operations.ViewException;
import io.upm.records.size.TypedSize;
import java.util.Locale;

/** Reads sizes and CPU amounts as people type them, and returns Kubernetes quantities. */
public final class QuantityText {
  private QuantityText() {}

  /** Reads a {@link TypedSize} of memory or of a volume, and Docker's {@code 512m}. */
  public static String size(String text) {
    return TypedSize.parse(text.strip().replaceFirst("m$", "Mi"))
        .filter(size -> size.bytes().compareTo(TypedSize.MIN_CAPACITY) >= 0)
        .map(TypedSize::quantity)
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.INVALID,
                "'%s' is not a valid size: %s".formatted(text, TypedSize.advice(text))));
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
