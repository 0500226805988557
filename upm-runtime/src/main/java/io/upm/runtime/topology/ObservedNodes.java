package io.upm.runtime.topology;

import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.runtime.topology.routing.TimedTask;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one topology object during one reconciliation. Calls run on virtual threads inside
 * the plugin's handle, and are interrupted when they time out.
 */
final class ObservedNodes implements Nodes {
  /** The result of a call: a value from the plugin, or a failure. */
  private record Outcome<T>(@Nullable T value, @Nullable Exception failure) {}

  private static final Duration EXTRA_WAIT_FOR_UNRESPONSIVE = Duration.ofMillis(100);

  /** A healthy node answers within this time. A busy one may take longer. */
  private static final Duration NORMAL_LATENCY = Duration.ofMillis(300);

  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(20);

  private final List<Node> nodes;
  private final Function<String, Credential> credentials;
  private final LoadedPlugin plugin;
  private final InstantSource clock;
  private final ObservedEngines engines;
  private Set<String> unresponsive = Set.of();
  private boolean followsImmediately;
  private Optional<SessionCache> sessionCache = Optional.empty();
  private Map<String, Reading<FollowedTopology>> reports = Map.of();
  private final Map<Endpoint, Node> followedNodes = new HashMap<>();
  private Function<Set<String>, Map<String, List<Password>>> declared = _ -> Map.of();
  private volatile Set<String> unreachable = Set.of();
  private volatile BooleanSupplier agentUpdate = () -> false;
  private volatile Runnable leadershipGate = () -> {};
  private volatile boolean aborted;
  private volatile Consumer<String> onWritable = _ -> {};
  private Set<String> skipped = Set.of();

  /**
   * Creates the nodes for one reconciliation.
   *
   * @param credentials returns the credential for a purpose
   * @param engines the nodes' engine processes
   */
  ObservedNodes(
      List<Node> nodes,
      Function<String, Credential> credentials,
      LoadedPlugin plugin,
      InstantSource clock,
      ObservedEngines engines) {
    this.nodes = List.copyOf(nodes);
    this.credentials = credentials;
    this.plugin = plugin;
    this.clock = clock;
    this.engines = engines;
  }

  /**
   * Marks the nodes that didn't answer the last observation. They get only a little more time than
   * the others take, instead of the full timeout, because clients may be waiting for a failover.
   * Nodes without a Pod get even less.
   *
   * @param followsImmediately whether this reconciliation directly follows a step, so that these
   *     nodes have only just timed out; they then get less time too
   */
  ObservedNodes withUnresponsive(Set<String> names, boolean followsImmediately) {
    this.followsImmediately = followsImmediately;
    unresponsive =
        Stream.concat(names.stream(), nodesWithoutPod().stream()).collect(Collectors.toSet());
    return this;
  }

  /**
   * Aborts a read when an agent reports a change while only unusually slow nodes are outstanding.
   * The readings must then be discarded: see {@link #wasAborted}.
   *
   * @param updated whether an agent has reported a change since the observation started
   */
  ObservedNodes abortWhen(BooleanSupplier updated) {
    agentUpdate = updated;
    return this;
  }

  /**
   * Enables the reuse of sessions, except for nodes whose Pod is gone. Such a process may keep
   * answering in an open session, although no client can reach it.
   */
  ObservedNodes withSessionCache(SessionCache sessions) {
    nodes.stream().filter(Node::withdrawn).map(Node::endpoint).forEach(sessions::evict);
    sessionCache = Optional.of(sessions);
    return this;
  }

  @Override
  public boolean keep(Node node, AutoCloseable session) {
    return !node.withdrawn()
        && sessionCache.isPresent()
        && sessionCache.get().put(node.endpoint(), session);
  }

  @Override
  public <S extends AutoCloseable> Optional<S> kept(Node node, Class<S> type) {
    return sessionCache.flatMap(sessions -> sessions.take(node.endpoint(), type));
  }

  /**
   * Prepares the nodes for a step. Those that answered the observation get the full timeout.
   *
   * @param awaitLeadership blocks while this process must not act. The process may be frozen during
   *     the step, so this runs before each call and whenever the plugin reads the clock
   */
  ObservedNodes forStep(Runnable awaitLeadership) {
    unresponsive = unresponsive.stream().filter(unreachable::contains).collect(Collectors.toSet());
    followsImmediately = false;
    skipped = Set.of();
    leadershipGate = awaitLeadership;
    return this;
  }

  /** Makes the observation report a node as unknown without calling it. */
  void skipStopped(String name) {
    skipped = Set.of(name);
  }

  /** Adds a listener for {@link #reportWritable}. */
  void onWritable(Consumer<String> listener) {
    onWritable = onWritable.andThen(listener);
  }

  @Override
  public void reportWritable(String node) {
    onWritable.accept(node);
  }

  /** Sets the reports of the topologies that this one follows, by name. */
  ObservedNodes withFollowedReports(
      Map<String, Reading<FollowedTopology>> followed, Function<Endpoint, Node> buildNode) {
    reports = Map.copyOf(followed);
    followed.values().stream()
        .flatMap(report -> report.value().stream())
        .flatMap(topology -> topology.endpoints().stream())
        .forEach(endpoint -> followedNodes.put(endpoint, buildNode.apply(endpoint)));
    return this;
  }

  @Override
  public Node followedNode(Endpoint endpoint) {
    return followedNodes.getOrDefault(endpoint, Nodes.super.followedNode(endpoint));
  }

  @Override
  public Reading<FollowedTopology> report(String topology) {
    return reports.getOrDefault(
        topology, Reading.unknown(now(), "this topology doesn't follow " + topology));
  }

  /** Whether an agent's report aborted a read, so that the nodes have to be observed again. */
  boolean wasAborted() {
    return aborted;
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
    leadershipGate.run();
    return clock.instant();
  }

  @Override
  public <T> Map<String, Reading<T>> readAll(Duration timeout, NodeCall<T> call) {
    long began = System.nanoTime();
    var tasks = new LinkedHashMap<String, TimedTask<Outcome<T>>>();
    for (Node node : nodes) {
      NodeCall<T> skip =
          _ -> {
            throw new IOException("it is shutting down for the switchover");
          };
      tasks.put(node.name(), start("read", node, skipped.contains(node.name()) ? skip : call));
    }
    long deadline = awaitAnswersOrAgentUpdate(tasks, began, began + timeout.toNanos());
    var readings = new LinkedHashMap<String, Reading<T>>();
    var unknown = new TreeSet<String>();
    var outcomes = new HashMap<String, Outcome<T>>();
    Duration extraTime =
        followsImmediately || nodesWithoutPod().containsAll(unresponsive)
            ? SHORT_TIMEOUT
            : EXTRA_WAIT_FOR_UNRESPONSIVE;
    for (boolean last : List.of(false, true)) {
      long until = last ? Math.min(deadline, System.nanoTime() + extraTime.toNanos()) : deadline;
      tasks.forEach((name, task) -> {
        if (unresponsive.contains(name) == last) {
          Duration left = Duration.ofNanos(until - System.nanoTime());
          outcomes.put(name, await(task, left, last ? notAwaitedReason(name) : timedOut(timeout)));
        }
      });
    }
    for (String name : tasks.keySet()) {
      Reading<T> reading = reading(Objects.requireNonNull(outcomes.get(name)));
      readings.put(name, reading);
      if (!reading.known()) {
        unknown.add(name);
      }
    }
    unreachable = Set.copyOf(unknown);
    return readings;
  }

  /** Waits for all responsive nodes, and returns the deadline for the remaining ones. */
  private long awaitAnswersOrAgentUpdate(
      Map<String, ? extends TimedTask<?>> tasks, long began, long deadline) {
    try {
      for (var task : tasks.entrySet()) {
        while (!unresponsive.contains(task.getKey())
            && System.nanoTime() < deadline
            && !task.getValue().finishesWithin(SHORT_TIMEOUT)) {
          if (System.nanoTime() - began > NORMAL_LATENCY.toNanos() && agentUpdate.getAsBoolean()) {
            aborted = true;
            return System.nanoTime();
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return deadline;
  }

  /** A call that returns null by mistake has still run, so it doesn't count as failed. */
  @Override
  @SuppressWarnings("NullAway")
  public <T> T on(String node, Duration timeout, NodeCall<T> call) {
    Node found =
        find(node)
            .orElseThrow(() -> PluginException.internal("there is no node \"" + node + "\"", null));
    Outcome<T> outcome = await(start("on", found, call), timeout, timedOut(timeout));
    Exception failure = outcome.failure();
    if (failure == null) {
      return outcome.value();
    }
    throw failure instanceof PluginException known
        ? known
        : PluginException.retryable(node + ": " + describe(failure), null);
  }

  @Override
  public void killEngine(String node, String reason) {
    engines.kill(node, reason);
  }

  @Override
  public Map<String, String> control(Node node, Map<String, String> request) {
    return engines.control(node.name(), request);
  }

  ObservedNodes withDeclaredPasswords(DeclaredPasswords passwords) {
    declared = passwords::read;
    return this;
  }

  @Override
  public Map<String, List<Password>> declaredPasswords(Set<String> users) {
    return declared.apply(users);
  }

  /** Whether this topology follows another one, as a proxy's follows its database's. */
  boolean isFollower() {
    return !reports.isEmpty();
  }

  ObservedEngines engines() {
    return engines;
  }

  /** Returns the nodes that the last {@link #readAll} couldn't reach. */
  Set<String> unreachable() {
    return unreachable;
  }

  /**
   * Whether a node answered although its Pod is gone. It will stop soon, and no agent will report
   * that.
   */
  boolean hasReachableNodeWithoutPod() {
    return !unreachable.containsAll(nodesWithoutPod());
  }

  private Set<String> nodesWithoutPod() {
    return nodes.stream().filter(Node::withdrawn).map(Node::name).collect(Collectors.toSet());
  }

  private <T> Reading<T> reading(Outcome<T> outcome) {
    Exception failure = outcome.failure();
    if (failure != null) {
      return Reading.unknown(now(), describe(failure));
    }
    T value = outcome.value();
    return value == null
        ? Reading.unknown(now(), "the plugin's read returned null")
        : Reading.of(value, now());
  }

  private <T> TimedTask<Outcome<T>> start(String operation, Node node, NodeCall<T> call) {
    leadershipGate.run();
    return TimedTask.start(
        operation + "-" + node.name(), () -> plugin.callback(operation, () -> outcome(node, call)));
  }

  /** An exception here means that the node is unavailable, and is not a plugin fault. */
  private static <T> Outcome<T> outcome(Node node, NodeCall<T> call) throws InterruptedException {
    try {
      return new Outcome<>(call.on(node), null);
    } catch (PluginException | InterruptedException e) {
      throw e;
    } catch (Exception e) {
      // Keep only the text, because the exception would keep the plugin's class loader alive.
      return new Outcome<>(null, new IOException(describe(e)));
    }
  }

  private static String timedOut(Duration timeout) {
    return "no answer within " + timeout.toMillis() + " ms";
  }

  /** A healthy server can miss such a short wait, so its length says nothing about the server. */
  private String notAwaitedReason(String name) {
    return nodesWithoutPod().contains(name) ? "its Pod is not running" : "it has not answered yet";
  }

  private static <T> Outcome<T> await(
      TimedTask<Outcome<T>> task, Duration left, String timeoutReason) {
    try {
      return task.awaitResult(left);
    } catch (TimeoutException e) {
      return failed(new IOException(timeoutReason));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof PluginDrainedException drained) {
        throw drained;
      }
      if (e.getCause() instanceof RuntimeException known) {
        return failed(known);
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

  /** Returns the failure's message with that of its root cause, which is often more informative. */
  private static String describe(Throwable failure) {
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
