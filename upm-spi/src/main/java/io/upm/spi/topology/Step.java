package io.upm.spi.topology;

import java.util.Map;
import java.util.Objects;

/**
 * One change to one node, with the precondition that it was decided on. It is plain data, so that
 * it can be recorded, compared and replayed.
 *
 * @param kind such as {@code follow} or {@code set-read-only}
 * @param node the name of the node
 * @param arguments its arguments; no secrets
 * @param reason why, as one sentence for the event and the failover record
 */
public record Step(String kind, String node, Map<String, String> arguments, String reason) {
  public Step {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(node, "node");
    arguments = Map.copyOf(arguments);
    Objects.requireNonNull(reason, "reason");
  }

  public String argument(String name) {
    String value = arguments.get(name);
    if (value == null) {
      throw new IllegalArgumentException("step " + kind + " lacks the argument " + name);
    }
    return value;
  }
}
