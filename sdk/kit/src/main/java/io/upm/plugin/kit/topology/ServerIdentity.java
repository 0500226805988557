package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Distinguishes a server from a replacement at the same address. A step carries the identity, and
 * {@link GuardedStep} refuses to act on a server whose identity has changed.
 *
 * @param argument the name of the step argument that holds the identity
 * @param of reads the identity from a server's state, such as the id of its data or its process
 * @param otherwise the message for a changed identity, such as {@code it was restarted}; {@code %s}
 *     stands for the server's name
 * @param <S> the state read from a server
 */
public record ServerIdentity<S>(String argument, Function<S, String> of, String otherwise) {
  /** Returns a step that is bound to this server's current identity. */
  public Step step(
      String kind, Respondent<?, S> server, Map<String, String> arguments, String reason) {
    var all = new HashMap<>(arguments);
    all.put(argument, of.apply(server.state()));
    return new Step(kind, server.name(), all, reason);
  }
}
