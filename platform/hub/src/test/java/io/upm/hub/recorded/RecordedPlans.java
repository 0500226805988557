package io.upm.hub.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import java.util.List;
import java.util.TreeSet;

/**
 * Picks the recorded plan of a similar change, and gives it the name and the changed fields of the
 * requested one. The value {@code many} of any parameter gets the recorded refusal.
 */
final class RecordedPlans {
  private final DirectApiServer server;

  RecordedPlans(DirectApiServer server) {
    this.server = server;
  }

  ObjectNode of(JsonNode request) {
    boolean isPlugin = request.has("plugin");
    JsonNode object = request.path(isPlugin ? "plugin" : "unitSet");
    String name = object.at("/metadata/name").asText();
    String namespace = object.at("/metadata/namespace").asText();
    String collection = isPlugin ? "plugins" : "namespaces/" + namespace + "/unitsets";
    JsonNode before =
        server
            .get("/apis/%s/%s/%s".formatted(object.path("apiVersion").asText(), collection, name))
            .body()
            .path("spec");
    JsonNode after = object.path("spec");
    String file =
        isPlugin ? "derived/plugin-plan.json" : "plans/" + similar(before, after) + ".json";
    ObjectNode plan =
        RecordedFiles.parseJson(RecordedFiles.read(file).orElseThrow().replace("orders", name));
    ObjectNode first = plan.withObject("/objects/0").put("name", name).put("namespace", namespace);
    ArrayNode fields = first.putArray("fields");
    if (before.isMissingNode()) {
      first.put("verb", "CREATE");
      plan.putArray("objects").add(first);
    } else {
      addChanges("spec", before, after, fields);
      first.put("verb", fields.isEmpty() ? "NOTHING" : "CHANGE");
    }
    int units = Math.max(before.path("units").asInt(), after.path("units").asInt());
    first
        .withArrayProperty("units")
        .removeIf(
            unit -> Integer.parseInt(unit.path("name").asText().replaceAll(".*-", "")) >= units);
    return plan;
  }

  private static String similar(JsonNode before, JsonNode after) {
    if (after.path("parameters").valueStream().anyMatch(value -> value.asText().equals("many"))) {
      return "refused";
    }
    if (before.isMissingNode()) {
      return "create";
    }
    if (after.path("units").asInt() > before.path("units").asInt()) {
      return "scale";
    }
    if (!before.path("parameters").equals(after.path("parameters"))) {
      return "parameters";
    }
    boolean replacesPods =
        List.of("resources", "version", "image").stream()
            .anyMatch(field -> !before.path(field).equals(after.path(field)));
    return replacesPods ? "resources" : "other";
  }

  private static void addChanges(String path, JsonNode before, JsonNode after, ArrayNode changes) {
    if (before.isObject() || after.isObject()) {
      var names = new TreeSet<String>();
      before.fieldNames().forEachRemaining(names::add);
      after.fieldNames().forEachRemaining(names::add);
      names.forEach(
          name -> addChanges(path + "." + name, before.path(name), after.path(name), changes));
    } else if (!before.equals(after)) {
      changes.add(
          HubJson.object().put("path", path).put("before", text(before)).put("after", text(after)));
    }
  }

  private static String text(JsonNode value) {
    return value.isArray() ? value.toString() : value.asText();
  }
}
