package io.upm.view.operation;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.view.Fields;
import io.upm.view.ViewException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of a topology's spec, as a JSON patch that tests what it was reckoned from. What it
 * needs to know of a kind is what {@link io.upm.spi.topology.TopologyDescriptor} says of its
 * fields: {@code spec.source} is the preferred source and the other nodes are items of a list, or
 * all are, and {@code spec.primary} names the preferred one. Pure.
 *
 * @param purpose what the topology is told, after "told to"
 */
public record TopologyEdit(String purpose, ArrayNode patch) {
  private static final JsonMapper JSON = new JsonMapper();

  /** A node in a list of the spec. */
  private record Item(String path, Map<?, ?> fields) {}

  /** Whether the spec has a node of that name. */
  static boolean names(GenericKubernetesResource object, String node) {
    return node.equals(source(object)) || item(object, node).isPresent();
  }

  /** Name of the preferred source; empty for a kind without one. */
  private static String source(GenericKubernetesResource object) {
    return Fields.text(Fields.at(object, "spec", field(object), "name"));
  }

  /** The field that holds the preferred source itself, where a kind has one. */
  private static String field(GenericKubernetesResource object) {
    return Fields.at(object, "spec", "primary") instanceof Map ? "primary" : "source";
  }

  /**
   * Another preferred node for writes.
   *
   * @throws ViewException when there is no such node
   */
  public static TopologyEdit switchover(GenericKubernetesResource object, String to) {
    Item item = require(object, to);
    if (Boolean.TRUE.equals(item.fields().get("isolated"))) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s is fenced, so it takes no writes: upm unfence %s".formatted(to, to));
    }
    ArrayNode patch =
        source(object).isEmpty() ? naming(object, item, to) : exchange(object, item, to);
    return new TopologyEdit("switch over", patch);
  }

  /**
   * The name may stand there since before another node took over: it says nothing new then, so the
   * node is asked for at the present epoch, too.
   */
  private static ArrayNode naming(GenericKubernetesResource object, Item item, String to) {
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    operation(patch, "test", item.path() + "/name", to);
    operation(patch, "add", "/spec/primary", to);
    operation(patch, "add", "/spec/promotion", demand(object, to, false));
    return patch;
  }

  /** The former source takes the place of the next one among the others. */
  private static ArrayNode exchange(GenericKubernetesResource object, Item item, String to) {
    Map<?, ?> source = (Map<?, ?>) Fields.at(object, "spec", field(object));
    var next = new LinkedHashMap<Object, Object>();
    if (source != null) {
      source.keySet().stream()
          .filter(item.fields()::containsKey)
          .forEach(key -> next.put(key, item.fields().get(key)));
    }
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    operation(patch, "test", "/spec/%s/name".formatted(field(object)), source(object));
    operation(patch, "test", item.path() + "/name", to);
    operation(patch, "replace", "/spec/" + field(object), next);
    operation(patch, "replace", item.path(), source);
    return patch;
  }

  /**
   * A request that counts at the present epoch only, so that it is never done a second time.
   *
   * @throws ViewException when there is no such node
   */
  public static TopologyEdit promotion(GenericKubernetesResource object, String to, boolean lossy) {
    if (!to.equals(source(object))) {
      require(object, to);
    }
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    operation(patch, "add", "/spec/promotion", demand(object, to, lossy));
    return new TopologyEdit("promote a unit: upm switchover changes who takes writes", patch);
  }

  private static Map<String, Object> demand(
      GenericKubernetesResource object, String to, boolean lossy) {
    Long epoch = Fields.number(Fields.at(object, "status", "epoch"));
    var demand = new LinkedHashMap<String, Object>();
    demand.put("to", to);
    demand.put("epoch", epoch == null ? 0 : epoch);
    demand.put("acceptDataLoss", lossy);
    return demand;
  }

  /**
   * Whether a node is kept from clients and from taking writes.
   *
   * @throws ViewException when it takes them, or there is no such node
   */
  public static TopologyEdit isolation(
      GenericKubernetesResource object, String node, boolean isolated) {
    boolean writes = node.equals(Fields.text(Fields.at(object, "status", "source")));
    if (isolated && (writes || node.equals(source(object)))) {
      String name = object.getMetadata().getName();
      throw new ViewException(
          ViewException.Kind.REFUSED,
          (writes
                      ? "%s takes the writes: have another unit take them first, upm switchover %s"
                          + " --to"
                      : "%s is the preferred source: prefer another one first, upm switchover %s"
                          + " --to")
                  .formatted(node, name)
              + " UNIT");
    }
    Item item = require(object, node);
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    operation(patch, "test", item.path() + "/name", node);
    operation(patch, "add", item.path() + "/isolated", isolated);
    return new TopologyEdit("fence a unit", patch);
  }

  private static Item require(GenericKubernetesResource object, String node) {
    return item(object, node)
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.NOT_FOUND,
                "%s %s has no unit \"%s\" beside its source; it has: %s"
                    .formatted(
                        object.getKind(),
                        object.getMetadata().getName(),
                        node,
                        String.join(
                            ", ",
                            Fields.entries(Fields.at(object, "status", "topology")).keySet()))));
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

  private static void operation(ArrayNode patch, String what, String path, @Nullable Object value) {
    ObjectNode operation = patch.addObject();
    operation.put("op", what).put("path", path).set("value", JSON.valueToTree(value));
  }
}
