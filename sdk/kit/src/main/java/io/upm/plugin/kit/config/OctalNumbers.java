package io.upm.plugin.kit.config;

import io.upm.spi.Problem;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds whole numbers with a leading zero, which C's {@code strtol} and Java's {@code
 * Integer.getInteger} read as octal. A plugin returns them from {@code misreadParameters}. File
 * modes are meant as octal, and are left out. Has no side effects.
 */
public final class OctalNumbers {
  private static final Pattern LEADING_ZERO =
      Pattern.compile("\\s*([-+]?)0+([1-9]\\d{0,19})\\s*([A-Za-z]{0,3})\\s*");
  private static final Pattern FILE_MODE =
      Pattern.compile(".*((file|socket|dir|directory)_?mode|perms?|permissions|umask)");

  private OctalNumbers() {}

  /** Returns the problem of a value that the server reads as octal. */
  public static Optional<Problem> misread(String name, String value) {
    return problem(name, value, "reads");
  }

  /** Returns the problem of a value if the plugin doesn't know how the server reads it. */
  public static Optional<Problem> possiblyMisread(String name, String value) {
    return problem(name, value, "may read");
  }

  private static Optional<Problem> problem(String name, String value, String verb) {
    Matcher parts = LEADING_ZERO.matcher(value);
    if (!parts.matches()
        || parts.group(2).matches("[1-7]")
        || FILE_MODE.matcher(OpenParameters.comparableName(name)).matches()) {
      return Optional.empty();
    }
    String decimal = parts.group(1) + parts.group(2) + parts.group(3);
    String outcome =
        parts.group(2).matches("[0-7]+")
            ? "which is %1$s; write %2$s, or %1$s if you mean that"
                .formatted(
                    parts.group(1) + new BigInteger(parts.group(2), 8) + parts.group(3), decimal)
            : "and this is not a valid one; write " + decimal;
    return Optional.of(
        new Problem(
            "spec.parameters." + name,
            value,
            "with its leading zero, the server %s it as an octal number, %s"
                .formatted(verb, outcome)));
  }
}
