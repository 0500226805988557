package io.upm.runtime.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads and changes the preferred primary in a topology's spec, as {@code upm switchover} does. It
 * uses the fields that {@link io.upm.spi.topology.TopologyDescriptor} defines. Has no side effects.
 *
 * @param spec the topology object's spec
 * @param epoch the epoch in its status
 */
record PrimaryPreference(Map<String, Object> spec, long epoch) {
  private static final String SOURCE = "source";
  private static final String PRIMARY = "primary";
  private static final String NAME = "name";

  /** A node that could become the primary, and the list in the spec that contains it. */
  private record Position(String list, List<?> nodes, Map<?, ?> node) {}

  /** Returns the preferred primary, or empty if the kind has no such field. */
  Optional<String> preferredNode() {
    Object name =
        spec.get(primaryField()) instanceof Map<?, ?> source ? source.get(NAME) : spec.get(PRIMARY);
    return name instanceof String text ? Optional.of(text) : Optional.empty();
  }

  /**
   * Returns the spec that prefers a node, which is the current spec if it already does. Returns
   * empty if the kind has no preferred primary, or the node is missing or fenced.
   */
  Optional<Map<String, Object>> specPreferring(String node) {
    if (spec.get(primaryField()) instanceof Map<?, ?> source) {
      return node.equals(source.get(NAME))
          ? Optional.of(spec)
          : position(node).map(position -> swap(source, position));
    }
    return position(node)
        .filter(position -> preferredNode().isPresent())
        .map(position -> withChanges(Map.of(PRIMARY, node, "promotion", promotionRequest(node))));
  }

  /** Returns the name of the field that holds the whole preferred node, for kinds that have one. */
  private String primaryField() {
    return spec.get(PRIMARY) instanceof Map ? PRIMARY : SOURCE;
  }

  /**
   * Setting the name isn't enough, because the spec may still name this node from before a
   * failover.
   */
  private Map<String, Object> promotionRequest(String node) {
    return Map.of("to", node, "epoch", epoch, "acceptDataLoss", false);
  }

  /**
   * Swaps the old primary with the new one, which loses the fields that the old one doesn't have.
   */
  private Map<String, Object> swap(Map<?, ?> source, Position position) {
    var others = new ArrayList<Object>(position.nodes());
    others.set(others.indexOf(position.node()), source);
    var next = new HashMap<Object, Object>(position.node());
    next.keySet().retainAll(source.keySet());
    return withChanges(Map.of(primaryField(), next, position.list(), others));
  }

  private Optional<Position> position(String node) {
    return spec.entrySet().stream()
        .flatMap(field ->
            field.getValue() instanceof List<?> nodes
                ? nodes.stream().flatMap(one -> position(field.getKey(), nodes, one))
                : Stream.empty())
        .filter(position -> node.equals(position.node().get(NAME)))
        .filter(position -> !Boolean.TRUE.equals(position.node().get("isolated")))
        .findFirst();
  }

  private static Stream<Position> position(String list, List<?> nodes, Object one) {
    return one instanceof Map<?, ?> node
        ? Stream.of(new Position(list, nodes, node))
        : Stream.empty();
  }

  private Map<String, Object> withChanges(Map<String, Object> changes) {
    var changed = new TreeMap<>(spec);
    changed.putAll(changes);
    return changed;
  }
}
