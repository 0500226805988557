package io.upm.plugin.kit.topology;

import io.upm.spi.PluginException;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs one step, and only on servers that still have the identity that the decision saw. Between
 * the decision and the step, a server may have been replaced, or this runtime may have been paused
 * while another took over. A plugin extends this class with its client code and creates one
 * instance per step.
 *
 * <p>Every refusal or failure throws a retryable {@link PluginException}, after which the runtime
 * observes and decides again.
 *
 * @param <C> a session with a server
 * @param <S> the state read from a server
 */
public abstract class GuardedStep<C extends AutoCloseable, S> {
  /** The maximum age of the last check of all servers when one of them is made writable. */
  public static final Duration FRESH = Duration.ofSeconds(5);

  /** A change to a server whose state was just read in the same session. */
  @FunctionalInterface
  public interface Alteration<C, S> {
    void on(C session, S state) throws Exception;
  }

  /** A query or change that returns a result. */
  @FunctionalInterface
  public interface Inquiry<C, S, T> {
    T on(C session, S state) throws Exception;
  }

  /** A command that runs on a server without an identity check. */
  @FunctionalInterface
  public interface Errand<C> {
    void on(C session) throws Exception;
  }

  /**
   * The final check of all servers, which found no reason against making one writable.
   *
   * @param own the state of the step's own server
   * @param at when the check ended
   */
  public record LastLook<T>(Optional<T> own, Instant at) {}

  /** The topology's nodes. */
  protected final Nodes nodes;

  /** The step to run. */
  protected final Step step;

  private final ServerIdentity<S> identity;
  private final Duration timeout;

  /**
   * @param identity the identity that the step was {@linkplain ServerIdentity#step created} with
   * @param timeout the timeout for everything done in one session
   */
  protected GuardedStep(Nodes nodes, Step step, ServerIdentity<S> identity, Duration timeout) {
    this.nodes = nodes;
    this.step = step;
    this.identity = identity;
    this.timeout = timeout;
  }

  /** Opens a session. This class closes it. */
  protected abstract C connect(Node node) throws Exception;

  /** Reads a server's state at the start of a session that will change it. */
  protected abstract S read(C session) throws Exception;

  /**
   * Describes a failure of the engine's client in one sentence without secrets. Returns empty for
   * any other exception, which is rethrown unchanged.
   */
  protected abstract Optional<String> explain(Exception failure);

  /** Changes the step's server in the same session that verified its identity. */
  protected final void alter(Alteration<C, S> change) {
    alter(timeout, change);
  }

  /** Like {@link #alter(Alteration)}, with another timeout. */
  protected final void alter(Duration timeout, Alteration<C, S> change) {
    ask(
        step.node(),
        step.argument(identity.argument()),
        timeout,
        (session, state) -> {
          change.on(session, state);
          return true;
        });
  }

  /**
   * Queries or changes any server of the topology.
   *
   * @param expected the identity that the server must have
   */
  protected final <T> T ask(String name, String expected, Inquiry<C, S, T> query) {
    return ask(name, expected, timeout, query);
  }

  private <T> T ask(String name, String expected, Duration timeout, Inquiry<C, S, T> query) {
    return nodes.on(
        name,
        timeout,
        node -> {
          try (C session = connect(node)) {
            S state = read(session);
            if (!identity.of().apply(state).equals(expected)) {
              throw changed(identity.otherwise().replace("%s", name));
            }
            return query.on(session, state);
          } catch (Exception e) {
            throw failed(name, explain(e).orElseThrow(() -> e));
          }
        });
  }

  /**
   * Runs a command on several servers in parallel, and fails unless it succeeds on all. Identities
   * are not checked, so use it only for commands that are safe on any server, such as stopping
   * replication.
   */
  protected final void onEach(Collection<String> names, Duration timeout, Errand<C> command) {
    tryEach(names, timeout, command)
        .forEach((name, reading) -> {
          if (!reading.known() && names.contains(name)) {
            throw failed(name, reading.why());
          }
        });
  }

  /** Like {@link #onEach}, but a failure only gives an unknown reading in the result. */
  protected final Map<String, Reading<Boolean>> tryEach(
      Collection<String> names, Duration timeout, Errand<C> command) {
    return tryEachNode(names, timeout, (session, _) -> command.on(session));
  }

  /** Like {@link #tryEach}, for a command that depends on the node. */
  protected final Map<String, Reading<Boolean>> tryEachNode(
      Collection<String> names, Duration timeout, Alteration<C, Node> command) {
    return nodes.readAll(
        timeout,
        node -> {
          if (names.contains(node.name())) {
            try (C session = connect(node)) {
              command.on(session, node);
            }
          }
          return true;
        });
  }

  /**
   * Checks all other servers one last time before the step's server is made writable.
   *
   * @param check receives the readings of all other nodes by name, and throws {@link #changed} if
   *     one blocks the step. It must consider unreachable nodes too.
   */
  protected final <T> LastLook<T> lookAtOthers(
      Duration timeout, NodeCall<T> call, Consumer<Map<String, Reading<T>>> check) {
    var others = new LinkedHashMap<>(nodes.readAll(timeout, call));
    Instant at = nodes.now();
    Optional<T> own = Optional.ofNullable(others.remove(step.node())).flatMap(Reading::value);
    check.accept(others);
    return new LastLook<>(own, at);
  }

  /**
   * Makes the step's server writable, unless the last check is older than {@link #FRESH} by then.
   */
  protected final void openAfter(LastLook<?> lastCheck, Alteration<C, S> makeWritable) {
    alter((session, state) -> {
      // This process may have been paused since the check, and another may have taken over.
      if (nodes.now().isAfter(lastCheck.at().plus(FRESH))) {
        throw changed("the last check of the other servers is too old");
      }
      makeWritable.on(session, state);
    });
  }

  /** Returns a boolean argument of the step. */
  protected final boolean flag(String argument) {
    return Boolean.parseBoolean(step.argument(argument));
  }

  /** Returns an argument of the step that is a comma-separated list of names. */
  protected final List<String> names(String argument) {
    return NamesFact.split(step.argument(argument));
  }

  /** Returns the exception for a step kind that the plugin doesn't have. */
  protected final PluginException noSuchStep() {
    return PluginException.internal("there is no step \"" + step.kind() + "\"", null);
  }

  /**
   * Returns the exception for a step whose precondition no longer holds.
   *
   * @param change a clause that describes the current state
   */
  protected final PluginException changed(String change) {
    return changed(step, change);
  }

  /** Like {@link #changed(String)}, for code outside this class. */
  public static PluginException changed(Step step, String change) {
    return PluginException.retryable(
        "%s on %s was skipped because the state changed: %s"
            .formatted(step.kind(), step.node(), change),
        null);
  }

  /** Omits the cause, whose message may quote a statement with a password. */
  private PluginException failed(String name, String reason) {
    return PluginException.retryable(
        "%s on %s failed: %s".formatted(step.kind(), name, reason), null);
  }
}
