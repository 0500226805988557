package io.upm.runtime.definition;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Finds values that one structural schema accepted and its successor rejects. */
final class SchemaCompatibility {
  private static final String PROPERTIES = "properties";
  private static final String ADDITIONAL = "additionalProperties";
  private static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";
  private static final String INT_OR_STRING = "x-kubernetes-int-or-string";
  private static final String LIST_TYPE = "x-kubernetes-list-type";
  private static final String LIST_KEYS = "x-kubernetes-list-map-keys";

  private final List<String> changes = new ArrayList<>();

  private SchemaCompatibility() {}

  /**
   * Compares two schemas.
   *
   * @param except top-level fields to ignore
   * @return one message for each breaking change
   */
  static List<String> breakingChanges(JsonNode before, JsonNode after, Set<String> except) {
    var comparison = new SchemaCompatibility();
    comparison.compare(before, after, "", except);
    return List.copyOf(comparison.changes);
  }

  private void compare(JsonNode before, JsonNode after, String path) {
    compare(before, after, path, Set.of());
  }

  private void compare(JsonNode before, JsonNode after, String path, Set<String> except) {
    if (!compareTypes(before, after, path)) {
      return;
    }
    compareValues(before, after, path);
    ValueLimits.breakingChanges(before, after)
        .forEach(what -> changes.add(displayName(path) + " " + what));
    compareRules(before, after, path);
    compareLists(before, after, path);
    compareRequired(before, after, path);
    compareProperties(before, after, path, except);
    compareAdditionalProperties(before, after, path);
  }

  /**
   * Returns whether all previously accepted types are still accepted. If not, further comparison is
   * pointless.
   */
  private boolean compareTypes(JsonNode before, JsonNode after, String path) {
    Set<String> now = typesOf(after);
    if (now.isEmpty()) {
      return true;
    }
    Set<String> old = typesOf(before);
    boolean compatible =
        !old.isEmpty()
            && old.stream()
                .allMatch(type ->
                    now.contains(type) || (type.equals("integer") && now.contains("number")));
    if (!compatible) {
      changes.add(
          "%s changed from type %s to type %s"
              .formatted(displayName(path), describeTypes(old), describeTypes(now)));
    }
    return compatible;
  }

  private static String describeTypes(Set<String> types) {
    return types.isEmpty() ? "any" : String.join(" or ", types);
  }

  /** Returns the accepted types; empty for any type. */
  private static Set<String> typesOf(JsonNode schema) {
    if (schema.path(INT_OR_STRING).asBoolean()) {
      return new TreeSet<>(Set.of("integer", "string"));
    }
    return schema.has("type") ? Set.of(schema.path("type").asText()) : Set.of();
  }

  private void compareValues(JsonNode before, JsonNode after, String path) {
    if (before.path("nullable").asBoolean() && !after.path("nullable").asBoolean()) {
      changes.add("%s is no longer nullable".formatted(displayName(path)));
    }
    if (!after.has("enum")) {
      return;
    }
    if (!before.has("enum")) {
      changes.add(
          "%s accepted any value and now accepts only %s"
              .formatted(displayName(path), after.path("enum")));
      return;
    }
    Set<JsonNode> now = elements(after.path("enum"));
    String removed =
        elements(before.path("enum")).stream()
            .filter(value -> !now.contains(value))
            .map(JsonNode::toString)
            .sorted()
            .collect(Collectors.joining(", "));
    if (!removed.isEmpty()) {
      changes.add("%s no longer accepts %s".formatted(displayName(path), removed));
    }
  }

  private static Set<JsonNode> elements(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false).collect(Collectors.toSet());
  }

  /** Two rules can't be compared, so every new or changed rule counts as breaking. */
  private void compareRules(JsonNode before, JsonNode after, String path) {
    for (String keyword : List.of("allOf", "anyOf", "oneOf", "not")) {
      if (after.has(keyword) && !after.path(keyword).equals(before.path(keyword))) {
        changes.add(
            "%s has a new or changed constraint (%s)".formatted(displayName(path), keyword));
      }
    }
    Set<String> old = rules(before);
    for (JsonNode rule : after.path("x-kubernetes-validations")) {
      if (!old.contains(rule.path("rule").asText()) && !repeatsMinimum(before, rule)) {
        changes.add(
            "%s has a new or changed validation rule: %s"
                .formatted(
                    displayName(path),
                    rule.has("message")
                        ? rule.path("message").asText()
                        : rule.path("rule").asText()));
      }
    }
    if (after.path("x-kubernetes-embedded-resource").asBoolean()
        && !before.path("x-kubernetes-embedded-resource").asBoolean()) {
      changes.add("%s must now be an embedded resource".formatted(displayName(path)));
    }
  }

  /** Such a rule only gives a better message for a value that was already rejected. */
  private static boolean repeatsMinimum(JsonNode before, JsonNode rule) {
    JsonNode minimum = before.path("minimum");
    return minimum.canConvertToExactIntegral()
        && rule.path("rule").asText().equals("self >= " + minimum.asLong());
  }

  private static Set<String> rules(JsonNode schema) {
    return elements(schema.path("x-kubernetes-validations")).stream()
        .map(rule -> rule.path("rule").asText())
        .collect(Collectors.toSet());
  }

  private void compareLists(JsonNode before, JsonNode after, String path) {
    String type = after.path(LIST_TYPE).asText("atomic");
    boolean sameKeys = elements(before.path(LIST_KEYS)).equals(elements(after.path(LIST_KEYS)));
    if (!type.equals("atomic") && !(type.equals(before.path(LIST_TYPE).asText()) && sameKeys)) {
      changes.add("%s no longer accepts duplicate items".formatted(displayName(path)));
    }
    if (after.has("items")) {
      compare(before.path("items"), after.path("items"), path + "[]");
    }
  }

  /** A field with a default can be omitted even if it is required. */
  private void compareRequired(JsonNode before, JsonNode after, String path) {
    for (JsonNode name : after.path("required")) {
      String field = name.asText();
      boolean wasOptional =
          !elements(before.path("required")).contains(name)
              || before.path(PROPERTIES).path(field).has("default");
      if (wasOptional && !after.path(PROPERTIES).path(field).has("default")) {
        changes.add("%s was optional and is now required".formatted(join(path, field)));
      }
    }
  }

  private void compareProperties(JsonNode before, JsonNode after, String path, Set<String> except) {
    before
        .path(PROPERTIES)
        .properties()
        .forEach(field -> {
          String name = field.getKey();
          if (except.contains(name)) {
            return;
          }
          if (after.path(PROPERTIES).has(name)) {
            compare(field.getValue(), after.path(PROPERTIES).path(name), join(path, name));
          } else if (after.path(ADDITIONAL).isObject()) {
            compare(field.getValue(), after.path(ADDITIONAL), join(path, name));
          } else if (!allowsUnknownFields(after)) {
            changes.add("%s was removed".formatted(join(path, name)));
          }
        });
  }

  /** Compares the handling of fields that the old schema accepted without declaring them. */
  private void compareAdditionalProperties(JsonNode before, JsonNode after, String path) {
    if (!allowsUnknownFields(before)) {
      return;
    }
    if (!allowsUnknownFields(after)) {
      changes.add("%s no longer accepts additional properties".formatted(displayName(path)));
      return;
    }
    JsonNode previous = before.path(ADDITIONAL);
    if (after.path(ADDITIONAL).isObject()) {
      compareAdditional(previous, after.path(ADDITIONAL), join(path, "*"));
    }
    after
        .path(PROPERTIES)
        .properties()
        .forEach(field -> {
          if (!before.path(PROPERTIES).has(field.getKey())) {
            compareAdditional(previous, field.getValue(), join(path, field.getKey()));
          }
        });
  }

  private void compareAdditional(JsonNode previous, JsonNode now, String path) {
    if (previous.isObject()) {
      compare(previous, now, path);
    } else if (!typesOf(now).isEmpty()) {
      changes.add("%s accepted any type and no longer does".formatted(path));
    }
  }

  /** Whether undeclared fields are accepted and preserved. */
  private static boolean allowsUnknownFields(JsonNode schema) {
    return schema.path(PRESERVE).asBoolean()
        || schema.path(ADDITIONAL).isObject()
        || schema.path(ADDITIONAL).asBoolean();
  }

  private static String join(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }

  private static String displayName(String path) {
    return Optional.of(path).filter(text -> !text.isEmpty()).orElse("the object");
  }
}
