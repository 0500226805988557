package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import java.util.List;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes objects as people keep them in files. It does no I/O. */
public final class ManifestText {

  private ManifestText() {}

  /**
   * Returns a copy without the status and the metadata that the API server writes. A Secret has
   * only its keys.
   */
  public static ObjectNode authored(JsonNode object) {
    ObjectNode copy = HubJson.object();
    Stream.of("apiVersion", "kind", "metadata")
        .forEach(field -> copy.set(field, object.path(field).deepCopy()));
    object
        .properties()
        .forEach(field -> copy.putIfAbsent(field.getKey(), field.getValue().deepCopy()));
    copy.remove("status");
    ObjectNode metadata =
        copy.withObjectProperty("metadata")
            .retain("name", "generateName", "namespace", "labels", "annotations");
    if (metadata.path("annotations") instanceof ObjectNode annotations) {
      annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
    }
    metadata.removeIf(value -> value.isObject() && value.isEmpty());
    if (object.path("kind").asText().equals("Secret")) {
      for (String field : List.of("data", "stringData")) {
        object
            .path(field)
            .properties()
            .forEach(entry -> copy.withObjectProperty(field).put(entry.getKey(), "(hidden)"));
      }
    }
    return copy;
  }

  public static String yaml(JsonNode object) {
    var style = new DumperOptions();
    style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    style.setSplitLines(false);
    return new Yaml(style).dump(HubJson.MAPPER.convertValue(object, Object.class));
  }
}
