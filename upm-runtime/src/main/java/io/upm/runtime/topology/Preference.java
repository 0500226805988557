package io.upm.runtime.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which node a topology's spec prefers for writes, told by the fields to which {@link
 * io.upm.spi.topology.TopologyDescriptor} gives a meaning: what {@code upm switchover} changes.
 * Pure.
 *
 * @param spec of the topology object
 * @param epoch of its status
 */
record Preference(Map<String, Object> spec, long epoch) {
  private static final String SOURCE = "source";
  private static final String PRIMARY = "primary";
  private static final String NAME = "name";

  /** A node that may take writes, and the list that it is in. */
  private record Place(String list, List<?> nodes, Map<?, ?> node) {}

  /** The node that is preferred now; empty for a kind that can't be told of one. */
  Optional<String> node() {
    Object name =
        spec.get(field()) instanceof Map<?, ?> source ? source.get(NAME) : spec.get(PRIMARY);
    return name instanceof String text ? Optional.of(text) : Optional.empty();
  }

  /**
   * The spec that prefers a node; the present one when nothing has to change for that. Empty when
   * it can't be preferred: the kind knows no such thing, or the node isn't there, or is fenced.
   */
  Optional<Map<String, Object>> of(String node) {
    if (spec.get(field()) instanceof Map<?, ?> source) {
      return node.equals(source.get(NAME))
          ? Optional.of(spec)
          : place(node).map(place -> exchange(source, place));
    }
    return place(node)
        .filter(place -> node().isPresent())
        .map(place -> with(Map.of(PRIMARY, node, "promotion", demand(node))));
  }

  /** The field that holds the preferred node itself, where a kind has one. */
  private String field() {
    return spec.get(PRIMARY) instanceof Map ? PRIMARY : SOURCE;
  }

  /** The name may stand there since before another node took over: it says nothing new then. */
  private Map<String, Object> demand(String node) {
    return Map.of("to", node, "epoch", epoch, "acceptDataLoss", false);
  }

  /** The former source takes the place of the next one, of which it may not have all fields. */
  private Map<String, Object> exchange(Map<?, ?> source, Place place) {
    var others = new ArrayList<Object>(place.nodes());
    others.set(others.indexOf(place.node()), source);
    var next = new HashMap<Object, Object>(place.node());
    next.keySet().retainAll(source.keySet());
    return with(Map.of(field(), next, place.list(), others));
  }

  private Optional<Place> place(String node) {
    return spec.entrySet().stream()
        .flatMap(field ->
            field.getValue() instanceof List<?> nodes
                ? nodes.stream().flatMap(one -> place(field.getKey(), nodes, one))
                : Stream.empty())
        .filter(place -> node.equals(place.node().get(NAME)))
        .filter(place -> !Boolean.TRUE.equals(place.node().get("isolated")))
        .findFirst();
  }

  private static Stream<Place> place(String list, List<?> nodes, Object one) {
    return one instanceof Map<?, ?> node ? Stream.of(new Place(list, nodes, node)) : Stream.empty();
  }

  private Map<String, Object> with(Map<String, Object> changes) {
    var changed = new TreeMap<>(spec);
    changed.putAll(changes);
    return changed;
  }
}
