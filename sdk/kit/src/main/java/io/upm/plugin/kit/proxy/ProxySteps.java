package io.upm.plugin.kit.proxy;

import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Steps that change several proxies in parallel, because clients wait until the last one is done.
 */
public final class ProxySteps {
  /**
   * The timeout for reading a proxy. A busy one must not miss a routing change, so it includes a
   * login.
   */
  public static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

  private static final String PROXIES = "proxies";

  private ProxySteps() {}

  /** A proxy's state from while the primary was changing. It is cached like a session. */
  private record EarlierState(Object state) implements AutoCloseable {
    @Override
    public void close() {}
  }

  /**
   * Reads all proxies. Held clients don't wait for that if a state from during the change already
   * shows that their proxy needs the new primary.
   *
   * @param isMisrouted whether a proxy's state calls for a step. That step must not rely on the
   *     state
   */
  public static <T> Map<String, Reading<T>> readAll(
      Nodes nodes,
      Reading<FollowedTopology> database,
      Class<T> type,
      NodeCall<T> read,
      BiPredicate<FollowedTopology, T> isMisrouted) {
    Optional<FollowedTopology> steady =
        database.value().filter(one -> one.phase() == FollowedTopology.Phase.STEADY);
    return nodes.readAll(
        READ_TIMEOUT,
        node -> {
          // The proxy's own key is for its session.
          var key =
              new Node(
                  new Endpoint(
                      node.name() + "/state", node.endpoint().host(), node.endpoint().port()),
                  node.managed(),
                  Optional.empty());
          Optional<T> earlier =
              nodes.kept(key, EarlierState.class).map(one -> type.cast(one.state()));
          if (earlier.isPresent()
              && steady
                  .filter(one -> one.primary().isPresent() && isMisrouted.test(one, earlier.get()))
                  .isPresent()) {
            return earlier.get();
          }
          T state = read.on(node);
          if (steady.isEmpty()) {
            nodes.keep(key, new EarlierState(state));
          }
          return state;
        });
  }

  /** Returns a step for one or more proxies. */
  public static Decision of(String kind, List<String> proxies, String reason) {
    return new Decision.Perform(
        new Step(kind, proxies.getFirst(), Map.of(PROXIES, String.join("\n", proxies)), reason));
  }

  /** Returns the sorted names of the reachable proxies that need a change. */
  public static <T> List<String> select(Map<String, Reading<T>> proxies, Predicate<T> needsChange) {
    return proxies.entrySet().stream()
        .filter(proxy -> proxy.getValue().value().filter(needsChange).isPresent())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * Runs a change on each proxy of a step.
   *
   * @throws PluginException with the first failure, after all proxies were tried
   */
  public static void run(Step step, Nodes nodes, NodeCall<?> change) {
    List<String> proxies = step.argument(PROXIES).lines().toList();
    nodes
        .<Object>readAll(
            FollowedTopology.FOLLOWER_TIMEOUT,
            node -> proxies.contains(node.name()) ? change.on(node) : Boolean.TRUE)
        .forEach((name, result) -> {
          if (proxies.contains(name) && !result.known()) {
            throw PluginException.retryable(name + ": " + result.why(), null);
          }
        });
  }
}
