package io.upm.operations.operation;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change to a topology's spec, as a JSON patch that first tests the values it was computed from.
 *
 * <p>It relies on the two layouts that {@link io.upm.spi.topology.TopologyDescriptor} documents.
 * Either {@code spec.source} is the preferred source and the other nodes are items of a list, or
 * all nodes are items and {@code spec.primary} names the preferred one.
 */
public record TopologyEdit(ArrayNode patch) {
  private static final JsonMapper JSON = new JsonMapper();

  /** A node in a list of the spec. */
  private record Item(String path, Map<?, ?> fields) {}

  /** Whether the spec has a node of that name. */
  static boolean hasNode(GenericKubernetesResource object, String node) {
    return node.equals(preferredSource(object)) || item(object, node).isPresent();
  }

  /** Whether {@link #switchover} accepts the node. */
  static boolean canBecomePreferred(GenericKubernetesResource object, String node) {
    return item(object, node)
        .filter(item -> !Boolean.TRUE.equals(item.fields().get("isolated")))
        .isPresent();
  }

  /** Whether the spec names the node as the preferred primary. */
  static boolean prefers(GenericKubernetesResource object, String node) {
    return node.equals(preferredSource(object))
        || node.equals(Fields.at(object, "spec", "primary"));
  }

  /** Returns the name of the preferred source; empty for a kind without one. */
  static String preferredSource(GenericKubernetesResource object) {
    return Fields.text(Fields.at(object, "spec", sourceField(object), "name"));
  }

  /**
   * Returns the spec field that holds the preferred source as an object, for kinds that have one.
   */
  private static String sourceField(GenericKubernetesResource object) {
    return Fields.at(object, "spec", "primary") instanceof Map ? "primary" : "source";
  }

  /**
   * Makes another node the preferred primary.
   *
   * @throws ViewException if the node doesn't exist or is fenced
   */
  public static TopologyEdit switchover(GenericKubernetesResource object, String to) {
    if (!to.isEmpty() && to.equals(preferredSource(object))) {
      requirePending(object, to);
      ArrayNode unchanged = JsonNodeFactory.instance.arrayNode();
      addOperation(unchanged, "test", "/spec/%s/name".formatted(sourceField(object)), to);
      return new TopologyEdit(unchanged);
    }
    Item item = requireItem(object, to);
    if (Boolean.TRUE.equals(item.fields().get("isolated"))) {
      throw new ViewException(
          new ViewException.Remedy(
              "%s is fenced, so it can't become the primary.".formatted(to),
              "unfence",
              Map.of("unit", to)),
          "Unfence it first: upm unfence " + to);
    }
    ArrayNode patch =
        preferredSource(object).isEmpty()
            ? setPrimaryName(object, item, to)
            : swapWithSource(object, item, to);
    return new TopologyEdit(patch);
  }

  /**
   * Only a change of the preferred source requests a switchover, and a failover leaves a
   * hand-written spec as it is.
   */
  private static void requirePending(GenericKubernetesResource object, String to) {
    String current = Fields.text(Fields.at(object, "status", "source"));
    if (!to.equals(current)
        && to.equals(Fields.at(object, "status", "facts", "wish"))
        && Fields.at(object, "status", "intent") == null) {
      if (object.getMetadata().getOwnerReferences().stream()
          .anyMatch(owner -> "UnitSet".equals(owner.getKind()))) {
        throw new ViewException(
            ViewException.Kind.REFUSED,
            "A failover has just made %s the primary. Repeat the switchover after: upm status %s -n %s --wait 5m"
                .formatted(
                    current, object.getMetadata().getName(), object.getMetadata().getNamespace()),
            "A failover has just made %s the primary. Repeat the switchover once the database is ready."
                .formatted(current));
      }
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "A failover has made %s the primary, but spec.%s still names %s. Swap the two there, and then repeat the switchover: kubectl edit %s %s -n %s"
              .formatted(
                  current,
                  sourceField(object),
                  to,
                  object.getKind(),
                  object.getMetadata().getName(),
                  object.getMetadata().getNamespace()));
    }
  }

  /**
   * After a failover, {@code spec.primary} may already name the target, so setting it would change
   * nothing. The patch therefore also requests a promotion in the current epoch.
   */
  private static ArrayNode setPrimaryName(GenericKubernetesResource object, Item item, String to) {
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    addOperation(patch, "test", item.path() + "/name", to);
    addOperation(patch, "add", "/spec/primary", to);
    addOperation(patch, "add", "/spec/promotion", promotionRequest(object, to, false));
    return patch;
  }

  /** The old source takes the new source's place in the list of other nodes. */
  private static ArrayNode swapWithSource(GenericKubernetesResource object, Item item, String to) {
    Map<?, ?> source = (Map<?, ?>) Fields.at(object, "spec", sourceField(object));
    var next = new LinkedHashMap<Object, Object>();
    if (source != null) {
      source.keySet().stream()
          .filter(item.fields()::containsKey)
          .forEach(key -> next.put(key, item.fields().get(key)));
    }
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    addOperation(
        patch, "test", "/spec/%s/name".formatted(sourceField(object)), preferredSource(object));
    addOperation(patch, "test", item.path() + "/name", to);
    addOperation(patch, "replace", "/spec/" + sourceField(object), next);
    addOperation(patch, "replace", item.path(), source);
    return patch;
  }

  /**
   * Requests a promotion that is valid only in the current epoch, so that it never runs twice.
   *
   * @throws ViewException if the node doesn't exist
   */
  public static TopologyEdit promotion(
      GenericKubernetesResource object, String to, boolean acceptDataLoss) {
    if (!to.equals(preferredSource(object))) {
      requireItem(object, to);
    }
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    addOperation(patch, "add", "/spec/promotion", promotionRequest(object, to, acceptDataLoss));
    return new TopologyEdit(patch);
  }

  private static Map<String, Object> promotionRequest(
      GenericKubernetesResource object, String to, boolean acceptDataLoss) {
    Long epoch = Fields.number(Fields.at(object, "status", "epoch"));
    var request = new LinkedHashMap<String, Object>();
    request.put("to", to);
    request.put("epoch", epoch == null ? 0 : epoch);
    request.put("acceptDataLoss", acceptDataLoss);
    return request;
  }

  /**
   * Fences or unfences a node.
   *
   * @throws ViewException if the node is the current or preferred primary, or doesn't exist
   */
  public static TopologyEdit fencing(
      GenericKubernetesResource object, String node, boolean isolated) {
    boolean isPrimary = node.equals(Fields.text(Fields.at(object, "status", "source")));
    if (isolated && (isPrimary || node.equals(preferredSource(object)))) {
      String name = object.getMetadata().getName();
      throw ViewException.remediedBy(
          "switchover",
          "%s is the %s and can't be fenced."
              .formatted(node, isPrimary ? "primary" : "preferred source"),
          "%s first: upm switchover %s --to UNIT"
              .formatted(isPrimary ? "Switch over" : "Choose another one", name));
    }
    Item item = requireItem(object, node);
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    addOperation(patch, "test", item.path() + "/name", node);
    addOperation(patch, "add", item.path() + "/isolated", isolated);
    return new TopologyEdit(patch);
  }

  private static Item requireItem(GenericKubernetesResource object, String node) {
    // During a scale-in, status still lists a unit that the spec has lost.
    String others =
        Fields.entries(Fields.at(object, "status", "topology")).keySet().stream()
            .filter(unit -> !unit.equals(node))
            .collect(Collectors.joining(", "));
    return item(object, node)
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.NOT_FOUND,
                "%s %s has no replica \"%s\". Its units are: %s"
                    .formatted(object.getKind(), object.getMetadata().getName(), node, others)));
  }

  private static Optional<Item> item(GenericKubernetesResource object, String node) {
    if (!(Fields.at(object, "spec") instanceof Map<?, ?> spec)) {
      return Optional.empty();
    }
    for (Map.Entry<?, ?> field : spec.entrySet()) {
      if (field.getValue() instanceof List<?> items) {
        for (int index = 0; index < items.size(); index++) {
          if (items.get(index) instanceof Map<?, ?> fields && node.equals(fields.get("name"))) {
            return Optional.of(new Item("/spec/%s/%d".formatted(field.getKey(), index), fields));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static void addOperation(
      ArrayNode patch, String op, String path, @Nullable Object value) {
    ObjectNode operation = patch.addObject();
    operation.put("op", op).put("path", path).set("value", JSON.valueToTree(value));
  }
}
