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
 * The nodes of one topology object, and how to reach them. The host owns the threads: calls run
 * side by side, each within its limit, after which its thread is interrupted and the node is
 * unknown.
 */
public interface Nodes {
  List<Node> all();

  default Optional<Node> find(String name) {
    return all().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /**
   * @throws io.upm.spi.PluginException of kind USER naming Secret and key when it is missing
   */
  Credential credential(String purpose);

  /** Reads every node in parallel. Never throws for a node: that one is unknown. */
  <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call);

  /**
   * Does something on one node.
   *
   * @throws io.upm.spi.PluginException when there is no such node, it failed, or the limit passed
   */
  <T> T on(String node, Duration limit, NodeCall<T> call);

  /**
   * Ends a node's engine at once, without asking it, so that nothing that it still holds is
   * acknowledged on the way out; its agent starts it again in its place. For steps. What is meant
   * is the process that ran when this look began: nothing happens when it is gone already, and one
   * that was started since is left alone. Returns when the process is gone.
   *
   * @param reason one sentence, for the agent's log
   * @throws io.upm.spi.PluginException of kind USER for a node without a Unit, otherwise when it is
   *     not known to be gone
   */
  default void killEngine(String node, String reason) {
    throw PluginException.user(
        "%s has no agent that could end its engine: stop it yourself".formatted(node));
  }

  /**
   * What another topology object reported last, and when. Unknown, with the reason, when this one
   * doesn't {@linkplain TopologyManager#follows follow} it, it isn't there, it wasn't looked at
   * since the runtime started, or its last look failed: that says nothing about its nodes.
   */
  default Reading<FollowedTopology> report(String topology) {
    return Reading.unknown(now(), "there is no report of " + topology);
  }

  /**
   * Hands over a session with a node for the looks and steps that follow at once, which then need
   * not log in while clients wait. The host closes it when it pauses.
   *
   * @return false when it isn't kept: the caller closes it
   */
  default boolean keep(Node node, AutoCloseable session) {
    return false;
  }

  /** Takes back a session that was {@linkplain #keep kept}. It may have broken since. */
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
   * Kubernetes: call it in steps only.
   */
  default Map<String, List<Password>> declaredPasswords(Set<String> users) {
    return Map.of();
  }

  /** The host's time; for observations. */
  Instant now();
}
