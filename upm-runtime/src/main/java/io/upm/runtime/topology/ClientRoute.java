package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Where a topology's clients go during an online upgrade. It is stored in the annotations of the
 * topology object, so a runtime that starts knows it before it routes.
 *
 * @param servedBy the topology whose nodes its Services and its proxies use, which may be itself
 * @param holds whether its proxies hold their clients
 */
public record ClientRoute(String servedBy, boolean holds) {

  static Optional<ClientRoute> of(TopologyResource object) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(object.raw().getMetadata().getAnnotations(), Map.of());
    return Optional.ofNullable(annotations.get(Names.ANNOTATION_SERVED_BY))
        .map(name -> new ClientRoute(name, annotations.containsKey(Names.ANNOTATION_HOLD_CLIENTS)));
  }

  /** Returns the other topology that serves an object's clients, if there is one. */
  static Optional<String> otherServerOf(TopologyResource object) {
    return of(object).map(ClientRoute::servedBy).filter(name -> !name.equals(object.name()));
  }

  /** Returns the annotations for a merge patch, in which null removes one. */
  static ObjectNode annotations(Optional<ClientRoute> route) {
    return JsonNodeFactory.instance
        .objectNode()
        .put(Names.ANNOTATION_SERVED_BY, route.map(ClientRoute::servedBy).orElse(null))
        .put(
            Names.ANNOTATION_HOLD_CLIENTS,
            route.filter(ClientRoute::holds).map(_ -> "true").orElse(null));
  }
}
