package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the JSON Schema of a built-in operation, in the same subset as a plugin's action. */
final class OperationForm {
  private final ObjectNode schema = HubJson.object().put("type", "object");
  private final ObjectNode properties = schema.putObject("properties");
  private ObjectNode last = HubJson.object();

  OperationForm text(String name, String description) {
    return field(name, HubJson.object().put("type", "string"), description);
  }

  OperationForm flag(String name, String description) {
    return field(name, HubJson.object().put("type", "boolean"), description);
  }

  OperationForm integer(String name, int minimum, int maximum, String description) {
    return field(
        name,
        HubJson.object().put("type", "integer").put("minimum", minimum).put("maximum", maximum),
        description);
  }

  OperationForm choice(String name, List<String> values, String description) {
    text(name, description);
    values.forEach(last.putArray("enum")::add);
    return this;
  }

  OperationForm field(String name, JsonNode definition, String description) {
    last = HubJson.object();
    definition.properties().forEach(entry -> last.set(entry.getKey(), entry.getValue()));
    last.put("description", description).put("x-order", properties.size());
    properties.set(name, last);
    return this;
  }

  /** Marks the last field as required. */
  OperationForm required() {
    schema.withArrayProperty("required").add(names()[properties.size() - 1]);
    return this;
  }

  OperationForm advanced() {
    last.put("x-advanced", true);
    return this;
  }

  OperationForm withDefault(Optional<?> value) {
    value.ifPresent(present -> with("default", present));
    return this;
  }

  /** Makes an object's values the defaults of the fields with the same names. */
  OperationForm withDefaultsFrom(JsonNode current) {
    Stream.of(names())
        .filter(current::has)
        .forEach(name -> properties.withObjectProperty(name).set("default", current.get(name)));
    return this;
  }

  /** Adds a keyword to the last field. */
  OperationForm with(String keyword, Object value) {
    last.set(keyword, HubJson.MAPPER.valueToTree(value));
    return this;
  }

  String[] names() {
    return properties.propertyStream().map(Map.Entry::getKey).toArray(String[]::new);
  }

  ObjectNode schema() {
    return schema;
  }
}
