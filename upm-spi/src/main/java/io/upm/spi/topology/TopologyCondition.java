package io.upm.spi.topology;

import java.util.Objects;

/**
 * A status condition that a plugin adds to its topology object.
 *
 * @param type the condition's type in CamelCase, such as {@code UserReady}
 * @param status whether the condition is true
 * @param reason why, in CamelCase
 * @param message a sentence for the user
 * @see TopologyManager#conditions
 */
public record TopologyCondition(String type, boolean status, String reason, String message) {
  /**
   * The type of a condition that is true while a healthy topology has something that a change of
   * the primary would lose, or has left behind. {@code upm status} and the plan of a switchover
   * show its message as a warning.
   */
  public static final String WARNING = "Warning";

  private static final String CAMEL_CASE = "[A-Z][A-Za-z0-9]{0,62}";

  public TopologyCondition {
    Objects.requireNonNull(message, "message");
    if (!type.matches(CAMEL_CASE) || !reason.matches(CAMEL_CASE)) {
      throw new IllegalArgumentException(
          "type \"%s\" and reason \"%s\" must be CamelCase words".formatted(type, reason));
    }
  }
}
