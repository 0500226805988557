package io.upm.spi.topology;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The outcome of one reconciliation: at most one thing to do next. */
public sealed interface Decision {
  /** No action: the observed state is the desired state. */
  record Nothing() implements Decision {}

  /** Performs one step on a node, then observes again. */
  record Perform(Step step) implements Decision {
    public Perform {
      Objects.requireNonNull(step, "step");
    }
  }

  /**
   * Persists new state in the status, then observes again. This is how intents are started and
   * ended, and epochs raised.
   */
  record Remember(Memory memory, String reason) implements Decision {
    public Remember {
      Objects.requireNonNull(memory, "memory");
      Objects.requireNonNull(reason, "reason");
    }
  }

  /**
   * Runs one of the plugin's own actions in a node's agent, then observes again. Use it for long
   * operations, such as re-cloning a replica. The runtime runs the action once for each combination
   * of epoch, node and purpose, stops the engine if the action needs that, and reports its
   * progress. In the meantime it keeps asking for decisions. A failed call is not retried until the
   * user requests it, and a completed one is not repeated. To run the action again, use another
   * purpose.
   *
   * @param node the name of a node with a Unit; other nodes are the user's responsibility
   * @param action the name of the action
   * @param parameters its parameters; no secrets
   * @param purpose at most 30 lower-case letters, digits and dashes, such as {@code rebuild}
   * @param reason why, as one sentence
   */
  record Call(
      String node, String action, Map<String, String> parameters, String purpose, String reason)
      implements Decision {
    private static final Pattern PURPOSE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,28}[a-z0-9])?");

    public Call {
      Objects.requireNonNull(node, "node");
      Objects.requireNonNull(action, "action");
      parameters = Map.copyOf(parameters);
      Objects.requireNonNull(reason, "reason");
      if (!PURPOSE.matcher(purpose).matches()) {
        throw new IllegalArgumentException(
            "purpose \"%s\" must be at most 30 lower-case letters, digits and dashes"
                .formatted(purpose));
      }
    }
  }

  /**
   * Waits for a condition.
   *
   * @param predicate the awaited state, as a clause that is printed after "until". A second
   *     sentence may give the current state, and should say so ("Currently ..."). Values that
   *     change while it waits go after a semicolon
   * @param until the deadline, at which something else is decided; {@link Instant#MAX} for none
   * @param unblock what the user can do, as an imperative
   */
  record WaitFor(String predicate, Instant until, String unblock) implements Decision {
    public WaitFor {
      Objects.requireNonNull(predicate, "predicate");
      Objects.requireNonNull(until, "until");
      Objects.requireNonNull(unblock, "unblock");
    }

    /**
     * Creates a wait without a deadline, which only the user or a change of the nodes ends. The
     * status shows no deadline, and the runtime keeps reconciling.
     */
    public static WaitFor forUser(String predicate, String unblock) {
      return new WaitFor(predicate, Instant.MAX, unblock);
    }

    /** Returns the deadline, or empty for a wait {@linkplain #forUser for the user}. */
    public Optional<Instant> deadline() {
      return until.equals(Instant.MAX) ? Optional.empty() : Optional.of(until);
    }
  }
}
