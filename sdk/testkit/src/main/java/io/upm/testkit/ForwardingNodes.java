package io.upm.testkit;

import io.upm.spi.Password;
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
import java.util.Set;

/** Nodes that delegate to other nodes, except for what a test overrides. They cache no sessions. */
public interface ForwardingNodes extends Nodes {
  /** Returns the delegate. */
  Nodes own();

  @Override
  default Reading<FollowedTopology> report(String topology) {
    return own().report(topology);
  }

  @Override
  default List<Node> all() {
    return own().all();
  }

  @Override
  default Credential credential(String purpose) {
    return own().credential(purpose);
  }

  @Override
  default <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call) {
    return own().readAll(limit, call);
  }

  @Override
  default <T> T on(String node, Duration limit, NodeCall<T> call) {
    return own().on(node, limit, call);
  }

  @Override
  default void killEngine(String node, String reason) {
    own().killEngine(node, reason);
  }

  @Override
  default Instant now() {
    return own().now();
  }

  @Override
  default Map<String, String> control(Node node, Map<String, String> request) {
    return own().control(node, request);
  }

  @Override
  default Map<String, List<Password>> declaredPasswords(Set<String> users) {
    return own().declaredPasswords(users);
  }

  @Override
  default void reportWritable(String node) {
    own().reportWritable(node);
  }

  @Override
  default Node followedNode(Endpoint endpoint) {
    return own().followedNode(endpoint);
  }
}
