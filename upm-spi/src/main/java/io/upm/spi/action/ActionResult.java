package io.upm.spi.action;

import java.util.Map;
import java.util.Objects;

/**
 * The result of a successful action. Failures are thrown as exceptions.
 *
 * @param message one sentence for the user
 * @param values what the action found or created, by name; must not contain secrets
 */
public record ActionResult(String message, Map<String, String> values) {
  public ActionResult {
    Objects.requireNonNull(message, "message");
    values = Map.copyOf(values);
  }
}
