package io.upm.testkit.engine;

import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import io.upm.testkit.ForwardingNodes;
import java.util.Map;
import java.util.Optional;

/**
 * Nodes that cache sessions between reconciliations, as the runtime's do.
 *
 * @param sessions a thread-safe map; its creator closes the sessions
 */
record SessionCachingNodes(Nodes own, Map<Endpoint, AutoCloseable> sessions)
    implements ForwardingNodes {
  @Override
  public boolean keep(Node node, AutoCloseable session) {
    return sessions.putIfAbsent(node.endpoint(), session) == null;
  }

  @Override
  public <S extends AutoCloseable> Optional<S> kept(Node node, Class<S> type) {
    return Optional.ofNullable(sessions.get(node.endpoint()))
        .filter(session -> type.isInstance(session) && sessions.remove(node.endpoint(), session))
        .map(type::cast);
  }
}
