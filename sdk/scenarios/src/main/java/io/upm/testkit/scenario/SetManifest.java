package io.upm.testkit.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds an adapter's UnitSet and Secret under a new name, with the changes that a scenario has
 * made.
 */
final class SetManifest {
  private static final YAMLMapper YAML = new YAMLMapper();

  final String name;
  final ObjectNode spec;
  final Map<String, String> passwords = new ConcurrentHashMap<>();
  private final JsonNode originalParameters;

  SetManifest(String yaml, String name, int units) throws IOException {
    List<JsonNode> objects;
    try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
      objects = documents.readAll();
    }
    this.name = name;
    spec =
        first(objects, "UnitSet")
            .orElseThrow(
                () -> new IllegalArgumentException("The adapter's manifest has no UnitSet."))
            .withObjectProperty("spec");
    spec.put("units", units);
    originalParameters = spec.path("parameters").deepCopy();
    first(objects, "Secret")
        .ifPresent(secret ->
            secret
                .path("stringData")
                .forEachEntry((key, value) -> passwords.put(key, value.asText())));
    if (spec.has("secret")) {
      if (passwords.isEmpty()) {
        throw new IllegalArgumentException(
            "The adapter's manifest needs the UnitSet's Secret, with stringData.");
      }
      spec.withObjectProperty("secret").put("name", secretName());
    }
  }

  String secretName() {
    return name + "-secret";
  }

  String toYaml() throws IOException {
    return YAML.writeValueAsString(
        Map.of(
            "apiVersion",
            ScenarioNamespace.apiVersion("UnitSet"),
            "kind",
            "UnitSet",
            "metadata",
            Map.of("name", name),
            "spec",
            spec));
  }

  void setField(String field, Object value) {
    spec.set(field, YAML.valueToTree(value));
  }

  void setParameter(String parameter, String value) {
    spec.withObjectProperty("parameters").put(parameter, value);
  }

  void revertParameter(String parameter) {
    ObjectNode parameters = spec.withObjectProperty("parameters");
    if (originalParameters.has(parameter)) {
      parameters.set(parameter, originalParameters.get(parameter));
    } else {
      parameters.remove(parameter);
    }
    if (parameters.isEmpty()) {
      spec.remove("parameters");
    }
  }

  private static Optional<JsonNode> first(List<JsonNode> objects, String kind) {
    return objects.stream().filter(object -> object.path("kind").asText().equals(kind)).findFirst();
  }
}
