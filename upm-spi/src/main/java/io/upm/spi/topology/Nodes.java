package io.upm.spi.topology;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of one topology object, and the means to reach them. The runtime owns the threads.
 * Calls run in parallel, each with a timeout, after which its thread is interrupted and the node is
 * unknown.
 */
public interface Nodes {
  List<Node> all();

  default Optional<Node> find(String name) {
    return all().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /**
   * Returns the credential for a purpose.
   *
   * @throws io.upm.spi.PluginException of kind USER, naming the Secret and key, if it is missing
   */
  Credential credential(String purpose);

  /** Reads every node in parallel. A node's failure never throws, but makes that node unknown. */
  <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call);

  /**
   * Runs a call on one node.
   *
   * @throws io.upm.spi.PluginException if there is no such node, or the call failed or timed out
   */
  <T> T on(String node, Duration limit, NodeCall<T> call);

  /**
   * Kills a node's engine without a clean shutdown, so that it acknowledges no pending writes while
   * it exits. Its agent then restarts it in place. Call it only in steps. It targets the process
   * that was running when this reconciliation started: nothing happens if that has already exited,
   * and a newer process is left alone. Returns when the process has exited.
   *
   * @param reason one sentence, for the agent's log
   * @throws io.upm.spi.PluginException of kind USER for a node without a Unit; of another kind if
   *     the process is not known to have exited
   */
  default void killEngine(String node, String reason) {
    throw PluginException.user(
        "%s has no agent that could kill its engine. Stop it manually".formatted(node));
  }

  /**
   * Returns the last report of another topology object, with its time. It is unknown, with a
   * reason, if this topology doesn't {@linkplain TopologyManager#follows follow} that object, or if
   * the object doesn't exist, wasn't reconciled since the runtime started, or failed its last
   * reconciliation. That says nothing about its nodes.
   */
  default Reading<FollowedTopology> report(String topology) {
    return Reading.unknown(now(), "there is no report of " + topology);
  }

  /** Returns the node at an endpoint of a {@linkplain #report followed topology}. */
  default Node followedNode(Endpoint endpoint) {
    return new Node(endpoint, false, Optional.empty());
  }

  /**
   * Caches a session with a node for the observations and steps that follow immediately, so that
   * they don't have to log in while clients wait. The runtime closes it when the reconciliation
   * pauses.
   *
   * @return false if it isn't cached, in which case the caller must close it
   */
  default boolean keep(Node node, AutoCloseable session) {
    return false;
  }

  /**
   * Takes a {@linkplain #keep cached} session out of the cache. It may have broken in the meantime.
   */
  default <S extends AutoCloseable> Optional<S> kept(Node node, Class<S> type) {
    return Optional.empty();
  }

  /**
   * Calls {@link io.upm.spi.instance.EngineLifecycle#control} in a node's agent, over mutual TLS.
   * Use it inside {@link #readAll} or {@link #on}, which bound it.
   *
   * @throws PluginException when the node has no connected agent, or the request failed
   */
  default Map<String, String> control(Node node, Map<String, String> request) {
    throw PluginException.user("%s has no agent.".formatted(node.name()));
  }

  /**
   * Returns the passwords that the namespace's DatabaseUser objects declare for some users, by user
   * name. They may belong to other databases, so verify each before you use it. This reads from
   * Kubernetes: don't call it in an observation that a failover may wait for.
   */
  default Map<String, List<Password>> declaredPasswords(Set<String> users) {
    return Map.of();
  }

  /**
   * Reports that a step has observed the persisted {@linkplain Memory#source source} to accept
   * writes. The read-write Service and proxies then route clients to it without waiting for the
   * next observation of all nodes.
   */
  default void reportWritable(String node) {}

  /** Returns the runtime's time, for observations. */
  Instant now();
}
