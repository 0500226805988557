package io.upm.testkit.engine;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Nodes that are reached over the network as in the runtime, with a virtual thread for each call.
 */
public final class LiveNodes implements Nodes {
  private final List<Node> nodes;
  private final Map<String, Credential> credentials;
  private final Consumer<String> killer;

  /**
   * Creates the nodes.
   *
   * @param killer kills the engine of a node and restarts it, as its agent does
   */
  public LiveNodes(List<Node> nodes, Map<String, Credential> credentials, Consumer<String> killer) {
    this.nodes = List.copyOf(nodes);
    this.credentials = Map.copyOf(credentials);
    this.killer = killer;
  }

  /** Returns nodes whose agents report them as healthy. */
  public static LiveNodes well(
      List<Endpoint> endpoints, Map<String, Credential> credentials, Consumer<String> killer) {
    var well = new Health(true, true, "", "", Map.of(), Map.of());
    return new LiveNodes(
        endpoints.stream().map(endpoint -> new Node(endpoint, true, Optional.of(well))).toList(),
        credentials,
        killer);
  }

  @Override
  public void killEngine(String node, String reason) {
    killer.accept(node);
  }

  @Override
  public List<Node> all() {
    return nodes;
  }

  @Override
  public Credential credential(String purpose) {
    return Optional.ofNullable(credentials.get(purpose)).orElseThrow();
  }

  @Override
  public <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Map<String, Future<T>> calls = new LinkedHashMap<>();
      nodes.forEach(node -> calls.put(node.name(), threads.submit(() -> call.on(node))));
      Map<String, Reading<T>> readings = new LinkedHashMap<>();
      calls.forEach((name, one) -> readings.put(name, reading(one, limit)));
      return readings;
    }
  }

  private <T> Reading<T> reading(Future<T> call, Duration limit) {
    try {
      return Reading.of(call.get(limit.toMillis(), TimeUnit.MILLISECONDS), now());
    } catch (ExecutionException e) {
      return Reading.unknown(now(), String.valueOf(call.exceptionNow().getMessage()));
    } catch (TimeoutException e) {
      call.cancel(true);
      return Reading.unknown(now(), "no answer in time");
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public <T> T on(String node, Duration limit, NodeCall<T> call) {
    Node found = find(node).orElseThrow();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads.submit(() -> call.on(found)).get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof PluginException failure) {
        throw failure;
      }
      throw PluginException.retryable(String.valueOf(e.getCause()), e);
    } catch (TimeoutException e) {
      throw PluginException.retryable("no answer in time", e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Instant now() {
    return Instant.now();
  }
}
