package io.upm.spi;

import java.util.Objects;

/**
 * A validation error in a user's input.
 *
 * @param field the path of the field, such as {@code spec.parameters.max_connections}
 * @param value the given value; empty if none was given
 * @param allowed what is allowed instead
 */
public record Problem(String field, String value, String allowed) {
  public Problem {
    Objects.requireNonNull(field, "field");
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(allowed, "allowed");
  }

  /** Returns the message for users. */
  public String sentence() {
    return value.isEmpty()
        ? "%s is missing: %s".formatted(field, allowed)
        : "%s: \"%s\" is not allowed: %s".formatted(field, value, allowed);
  }

  @Override
  public String toString() {
    return sentence();
  }
}
