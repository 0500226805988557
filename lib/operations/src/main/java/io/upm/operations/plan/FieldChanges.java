package io.upm.operations.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.operations.plan.PlanView.FieldChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Compares two versions of an object in the fields that users write. It does no I/O. */
public final class FieldChanges {
  private static final String HIDDEN = "(hidden)";
  private static final Set<String> IGNORED_FIELDS =
      Set.of("apiVersion", "kind", "status", "metadata");

  private final List<FieldChange> changes = new ArrayList<>();
  private final boolean secret;

  private FieldChanges(boolean secret) {
    this.secret = secret;
  }

  /** Returns the differences in labels, annotations and all top-level fields except status. */
  public static List<FieldChange> between(JsonNode before, JsonNode after) {
    var found = new FieldChanges("Secret".equals(after.path("kind").asText()));
    for (String map : List.of("labels", "annotations")) {
      found.compare(
          "metadata." + map,
          withoutLastApplied(before.path("metadata").path(map)),
          withoutLastApplied(after.path("metadata").path(map)));
    }
    for (String field : names(before, after)) {
      if (!IGNORED_FIELDS.contains(field)) {
        found.compare(field, before.path(field), after.path(field));
      }
    }
    return found.changes;
  }

  /** Removes the annotation that kubectl writes for itself. */
  private static JsonNode withoutLastApplied(JsonNode map) {
    if (map instanceof ObjectNode fields) {
      ObjectNode copy = fields.deepCopy();
      copy.remove("kubectl.kubernetes.io/last-applied-configuration");
      return copy;
    }
    return map;
  }

  private void compare(String path, JsonNode before, JsonNode after) {
    if (before.equals(after) || (isEmpty(before) && isEmpty(after))) {
      return;
    }
    if (isObjectOrEmpty(before) && isObjectOrEmpty(after) && !(isEmpty(before) && isEmpty(after))) {
      for (String name : names(before, after)) {
        compare(path + "." + name, before.path(name), after.path(name));
      }
    } else if (isNamedList(before) && isNamedList(after)) {
      Map<String, JsonNode> one = byName(before);
      Map<String, JsonNode> other = byName(after);
      var names = new LinkedHashSet<>(one.keySet());
      names.addAll(other.keySet());
      for (String name : names) {
        compare(
            "%s[%s]".formatted(path, name),
            one.getOrDefault(name, MissingNode.getInstance()),
            other.getOrDefault(name, MissingNode.getInstance()));
      }
    } else {
      boolean hidden = secret || isSecret(path);
      UnaryOperator<String> mask =
          path.contains(".parameters.") ? Redaction::inValue : UnaryOperator.identity();
      changes.add(
          new FieldChange(path, mask.apply(text(before, hidden)), mask.apply(text(after, hidden))));
    }
  }

  private static boolean isSecret(String path) {
    String field = path.substring(path.lastIndexOf('.') + 1);
    // An environment variable's value is secret if its name suggests so.
    int bracket = path.lastIndexOf('[');
    return Redaction.isSecret(field)
        || (field.equals("value") && Redaction.isSecret(path.substring(bracket + 1)));
  }

  private static String text(JsonNode value, boolean hidden) {
    if (isEmpty(value)) {
      return "";
    }
    return hidden ? HIDDEN : value.isTextual() ? value.textValue() : value.toString();
  }

  private static boolean isEmpty(JsonNode node) {
    return node.isMissingNode() || node.isNull() || (node.isContainerNode() && node.isEmpty());
  }

  /**
   * An empty value counts as an object, so that the other side's fields are compared one by one.
   */
  private static boolean isObjectOrEmpty(JsonNode node) {
    return node.isObject() || isEmpty(node);
  }

  private static boolean isNamedList(JsonNode node) {
    if (isEmpty(node)) {
      return true;
    }
    if (!(node instanceof ArrayNode items)) {
      return false;
    }
    var names = new LinkedHashSet<String>();
    for (JsonNode item : items) {
      if (!item.path("name").isTextual() || !names.add(item.path("name").textValue())) {
        return false;
      }
    }
    return true;
  }

  private static Map<String, JsonNode> byName(JsonNode items) {
    var byName = new LinkedHashMap<String, JsonNode>();
    items.forEach(item -> byName.put(item.path("name").textValue(), item));
    return byName;
  }

  private static Set<String> names(JsonNode before, JsonNode after) {
    var names = new LinkedHashSet<String>();
    before.fieldNames().forEachRemaining(names::add);
    after.fieldNames().forEachRemaining(names::add);
    return names;
  }
}
