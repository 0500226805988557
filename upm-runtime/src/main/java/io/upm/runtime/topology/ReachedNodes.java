package io.upm.runtime.topology;

import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one topology object during one look at it. Calls run on virtual threads, inside the
 * plugin's handle, and are interrupted at their limit.
 */
final class ReachedNodes implements Nodes {
  /** What a call came to: a value of the plugin, or a failure. */
  private record Outcome<T>(@Nullable T value, @Nullable Exception failure) {}

  private static final Duration MOMENT = Duration.ofMillis(100);

  /** What a node that is well takes at most; one that is busy may take longer. */
  private static final Duration USUAL = Duration.ofMillis(300);

  private static final Duration GLANCE = Duration.ofMillis(20);

  private final List<Node> nodes;
  private final Function<String, Credential> credentials;
  private final LoadedPlugin plugin;
  private final InstantSource clock;
  private final SeenEngines engines;
  private Set<String> silent = Set.of();
  private boolean hurried;
  private Optional<SessionShelf> shelf = Optional.empty();
  private Map<String, Reading<FollowedTopology>> reports = Map.of();
  private Function<Set<String>, Map<String, List<Password>>> declared = _ -> Map.of();
  private volatile Set<String> unread = Set.of();
  private volatile BooleanSupplier news = () -> false;
  private volatile Runnable gate = () -> {};
  private volatile boolean overtaken;

  /**
   * @param credentials credential by purpose
   * @param engines processes of the nodes' engines
   */
  ReachedNodes(
      List<Node> nodes,
      Function<String, Credential> credentials,
      LoadedPlugin plugin,
      InstantSource clock,
      SeenEngines engines) {
    this.nodes = List.copyOf(nodes);
    this.credentials = credentials;
    this.plugin = plugin;
    this.clock = clock;
    this.engines = engines;
  }

  /**
   * Nodes that did not answer at the last look get a moment more than the others take, and not the
   * whole limit: clients may be waiting for what comes of these looks. Those without a Pod get
   * less.
   *
   * @param hurried whether this look follows a step at once, so that they were given up a moment
   *     ago; they get less then, too
   */
  ReachedNodes withSilent(Set<String> names, boolean hurried) {
    this.hurried = hurried;
    silent = Stream.concat(names.stream(), withdrawn().stream()).collect(Collectors.toSet());
    return this;
  }

  /**
   * Has a reading end as soon as there are news, when nothing but nodes that take unusually long is
   * waited for. What was read is good for nothing then: {@link #overtaken}.
   *
   * @param said whether an agent has said anything since the look began
   */
  ReachedNodes until(BooleanSupplier said) {
    news = said;
    return this;
  }

  /**
   * With a place for sessions that are used again. Not for those with a Pod that is gone: its
   * process may answer in them for ever, though no client reaches it.
   */
  ReachedNodes keeping(SessionShelf sessions) {
    nodes.stream().filter(Node::withdrawn).map(Node::endpoint).forEach(sessions::drop);
    shelf = Optional.of(sessions);
    return this;
  }

  @Override
  public boolean keep(Node node, AutoCloseable session) {
    return !node.withdrawn() && shelf.isPresent() && shelf.get().put(node.endpoint(), session);
  }

  @Override
  public <S extends AutoCloseable> Optional<S> kept(Node node, Class<S> type) {
    return shelf.flatMap(sessions -> sessions.take(node.endpoint(), type));
  }

  /**
   * For a step: who answered the look gets its full time.
   *
   * @param mayAct waits while this process must not act. It may have been frozen within the step,
   *     so that is asked again before each call, and when the plugin looks at the clock
   */
  ReachedNodes acting(Runnable mayAct) {
    silent = silent.stream().filter(unread::contains).collect(Collectors.toSet());
    hurried = false;
    gate = mayAct;
    return this;
  }

  /** With the reports of the topologies that this one follows, by name. */
  ReachedNodes following(Map<String, Reading<FollowedTopology>> followed) {
    reports = Map.copyOf(followed);
    return this;
  }

  @Override
  public Reading<FollowedTopology> report(String topology) {
    return reports.getOrDefault(
        topology, Reading.unknown(now(), topology + " is none of the topologies that it follows"));
  }

  /** Whether news ended a reading: the nodes are to be looked at anew. */
  boolean overtaken() {
    return overtaken;
  }

  @Override
  public List<Node> all() {
    return nodes;
  }

  @Override
  public Credential credential(String purpose) {
    return credentials.apply(purpose);
  }

  @Override
  public Instant now() {
    gate.run();
    return clock.instant();
  }

  @Override
  public <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call) {
    long began = System.nanoTime();
    var attempts = new LinkedHashMap<String, Attempt<Outcome<T>>>();
    for (Node node : nodes) {
      attempts.put(node.name(), start("read", node, call));
    }
    long deadline = awaitNews(attempts, began, began + limit.toNanos());
    var readings = new LinkedHashMap<String, Reading<T>>();
    var unknown = new TreeSet<String>();
    var outcomes = new HashMap<String, Outcome<T>>();
    Duration moment = hurried || withdrawn().containsAll(silent) ? GLANCE : MOMENT;
    for (boolean last : List.of(false, true)) {
      long until = last ? Math.min(deadline, System.nanoTime() + moment.toNanos()) : deadline;
      attempts.forEach((name, attempt) -> {
        if (silent.contains(name) == last) {
          Duration left = Duration.ofNanos(until - System.nanoTime());
          outcomes.put(name, await(attempt, left, last ? moment : limit));
        }
      });
    }
    for (String name : attempts.keySet()) {
      Reading<T> reading = reading(Objects.requireNonNull(outcomes.get(name)));
      readings.put(name, reading);
      if (!reading.known()) {
        unknown.add(name);
      }
    }
    unread = Set.copyOf(unknown);
    return readings;
  }

  /** Until all have answered that are waited for; returns how long the others may still take. */
  private long awaitNews(Map<String, ? extends Attempt<?>> attempts, long began, long deadline) {
    try {
      for (var attempt : attempts.entrySet()) {
        while (!silent.contains(attempt.getKey())
            && System.nanoTime() < deadline
            && !attempt.getValue().endsWithin(GLANCE)) {
          if (System.nanoTime() - began > USUAL.toNanos() && news.getAsBoolean()) {
            overtaken = true;
            return System.nanoTime();
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return deadline;
  }

  /** A call without a result, which is none by mistake, was done all the same. */
  @Override
  @SuppressWarnings("NullAway")
  public <T> T on(String node, Duration limit, NodeCall<T> call) {
    Node found =
        find(node)
            .orElseThrow(() -> PluginException.internal("there is no node \"" + node + "\"", null));
    Outcome<T> outcome = await(start("on", found, call), limit, limit);
    Exception failure = outcome.failure();
    if (failure == null) {
      return outcome.value();
    }
    throw failure instanceof PluginException told
        ? told
        : PluginException.retryable(node + ": " + sentence(failure), null);
  }

  @Override
  public void killEngine(String node, String reason) {
    engines.kill(node, reason);
  }

  @Override
  public Map<String, String> control(Node node, Map<String, String> request) {
    return engines.control(node.name(), request);
  }

  ReachedNodes withDeclaredPasswords(DeclaredPasswords passwords) {
    declared = passwords::read;
    return this;
  }

  @Override
  public Map<String, List<Password>> declaredPasswords(Set<String> users) {
    return declared.apply(users);
  }

  /** Whether this topology follows another one. */
  boolean isFollower() {
    return !reports.isEmpty();
  }

  SeenEngines engines() {
    return engines;
  }

  /** Nodes that the last reading of all did not reach. */
  Set<String> unread() {
    return unread;
  }

  /** Whether a node answered whose Pod is gone: it is about to end, and no agent will say so. */
  boolean hasEnding() {
    return !unread.containsAll(withdrawn());
  }

  private Set<String> withdrawn() {
    return nodes.stream().filter(Node::withdrawn).map(Node::name).collect(Collectors.toSet());
  }

  private <T> Reading<T> reading(Outcome<T> outcome) {
    Exception failure = outcome.failure();
    if (failure != null) {
      return Reading.unknown(now(), sentence(failure));
    }
    T value = outcome.value();
    return value == null
        ? Reading.unknown(now(), "the plugin read nothing")
        : Reading.of(value, now());
  }

  private <T> Attempt<Outcome<T>> start(String operation, Node node, NodeCall<T> call) {
    gate.run();
    return Attempt.start(
        operation + "-" + node.name(), () -> plugin.callback(operation, () -> outcome(node, call)));
  }

  /** An exception is how a node that is away shows: no fault of the plugin. */
  private static <T> Outcome<T> outcome(Node node, NodeCall<T> call) throws InterruptedException {
    try {
      return new Outcome<>(call.on(node), null);
    } catch (PluginException | InterruptedException e) {
      throw e;
    } catch (Exception e) {
      // Its text only: the exception is an object of the plugin.
      return new Outcome<>(null, new IOException(sentence(e)));
    }
  }

  private static <T> Outcome<T> await(Attempt<Outcome<T>> attempt, Duration left, Duration limit) {
    try {
      return attempt.within(left);
    } catch (TimeoutException e) {
      return failed(new IOException("no answer within " + limit.toMillis() + " ms"));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof PluginDrainedException drained) {
        throw drained;
      }
      if (e.getCause() instanceof RuntimeException told) {
        return failed(told);
      }
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return failed(new IOException("interrupted"));
    }
  }

  private static <T> Outcome<T> failed(Exception failure) {
    return new Outcome<>(null, failure);
  }

  /** Its message, and that of its root cause, which is often the one that says something. */
  private static String sentence(Throwable failure) {
    Throwable root = failure;
    for (int depth = 0; root.getCause() != null && depth < 20; depth++) {
      root = root.getCause();
    }
    String message = firstLine(failure);
    String reason = firstLine(root);
    return message.contains(reason) ? message : message + " (" + reason + ")";
  }

  private static String firstLine(Throwable failure) {
    String message = failure.getMessage();
    return message == null || message.isBlank()
        ? failure.getClass().getSimpleName()
        : message.lines().findFirst().orElse(message).strip();
  }
}
