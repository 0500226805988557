package io.upm.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * Keeps the fields of unit-operator that UPM has replaced with others. unit-operator may still be
 * running when UPM's CRDs replace its own. Without these fields, the API server would prune them,
 * and unit-operator would create Pods without volumes.
 */
final class LegacyOperatorFields {
  private static final String PROPERTIES = "properties";
  private static final String OPEN = "x-kubernetes-preserve-unknown-fields";

  private LegacyOperatorFields() {}

  /**
   * @param properties the properties of the CRD's schema
   */
  static void keep(Class<? extends HasMetadata> kind, JsonNode properties) {
    if (kind == UnitSet.class) {
      ObjectNode spec = (ObjectNode) properties.path("spec").path(PROPERTIES);
      ObjectNode storage = JsonNodeFactory.instance.objectNode();
      storage.put("description", "Former name of storages.");
      ObjectNode item = storage.putObject("items").put("type", "object").put(OPEN, true);
      List.of("mountPath", "name", "size").forEach(item.putArray("required")::add);
      storage.put("type", "array");
      spec.set("storage", storage);
      ObjectNode status = open(properties.path("status"));
      for (String state : List.of("unitImageSynced", "unitPVCSynced", "unitResourceSynced")) {
        ObjectNode field = (ObjectNode) status.path(PROPERTIES).path(state);
        field.remove(List.of("type", "enum"));
        field.put(OPEN, true);
      }
    } else if (kind == Unit.class) {
      JsonNode spec = properties.path("spec").path(PROPERTIES);
      beside((ObjectNode) spec.path("template"));
      ObjectNode claim = (ObjectNode) spec.path("volumeClaimTemplates").path("items");
      beside(claim);
      claim.putArray("required").add("spec");
      ObjectNode rule = claim.putArray("x-kubernetes-validations").addObject();
      rule.put("fieldPath", ".metadata");
      rule.put("message", "metadata.name is required");
      rule.put("rule", "has(self.metadata) || has(self.name)");
      open(properties.path("status"));
    }
  }

  private static ObjectNode open(JsonNode schema) {
    return ((ObjectNode) schema).put(OPEN, true);
  }

  /** Adds name, labels and annotations directly to the schema, not under {@code metadata}. */
  private static void beside(ObjectNode schema) {
    ObjectNode fields = (ObjectNode) schema.path(PROPERTIES);
    fields.set("name", field("string", "name"));
    for (String map : List.of("labels", "annotations")) {
      fields.set(
          map,
          field("object", map)
              .set(
                  "additionalProperties",
                  JsonNodeFactory.instance.objectNode().put("type", "string")));
    }
  }

  private static ObjectNode field(String type, String name) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("description", "Former place of metadata.%s.".formatted(name))
        .put("type", type);
  }
}
