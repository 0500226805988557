package io.upm.testkit.engine;

import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Nodes that keep sessions from one look to the next, as the runtime's do.
 *
 * @param sessions safe for concurrent use; whoever made it closes them
 */
record KeepingNodes(Nodes own, Map<Endpoint, AutoCloseable> sessions) implements Nodes {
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

  @Override
  public Reading<FollowedTopology> report(String topology) {
    return own.report(topology);
  }

  @Override
  public List<Node> all() {
    return own.all();
  }

  @Override
  public Credential credential(String purpose) {
    return own.credential(purpose);
  }

  @Override
  public <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call) {
    return own.readAll(limit, call);
  }

  @Override
  public <T> T on(String node, Duration limit, NodeCall<T> call) {
    return own.on(node, limit, call);
  }

  @Override
  public void killEngine(String node, String reason) {
    own.killEngine(node, reason);
  }

  @Override
  public Instant now() {
    return own.now();
  }
}
