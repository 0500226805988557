package io.upm.operations.planner;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.operations.Fields;
import io.upm.operations.operation.Patches;

/**
 * One planned write to the API server.
 *
 * @param before the object as the planner has read it; empty for a creation
 * @param body the manifest or the patch; for a deletion, its options
 */
public record ObjectWrite(
    Verb verb,
    ResourceDefinitionContext type,
    String namespace,
    String name,
    JsonNode before,
    JsonNode body) {
  private static final JsonMapper JSON = new JsonMapper();

  /** {@code MERGE} is a merge patch, and {@code EDIT} a JSON patch. */
  public enum Verb {
    CREATE,
    MERGE,
    EDIT,
    DELETE
  }

  public static ObjectWrite create(Class<? extends HasMetadata> type, Object manifest) {
    JsonNode body = manifest instanceof JsonNode tree ? tree : JSON.valueToTree(manifest);
    JsonNode metadata = body.path("metadata");
    String name = metadata.path("name").asText(metadata.path("generateName").asText());
    return new ObjectWrite(
        Verb.CREATE,
        typeOf(type),
        metadata.path("namespace").asText(),
        name,
        JSON.createObjectNode(),
        body);
  }

  public static ObjectWrite merge(HasMetadata object, JsonNode patch) {
    return of(Verb.MERGE, typeOf(object.getClass()), object, patch);
  }

  /** Deletes this very object, and not a later one of the same name. */
  public static ObjectWrite delete(HasMetadata object) {
    ObjectNode options = JSON.createObjectNode();
    options.putObject("preconditions").put("uid", object.getMetadata().getUid());
    return of(Verb.DELETE, typeOf(object.getClass()), object, options);
  }

  static ObjectWrite delete(Class<? extends HasMetadata> type, String namespace, String name) {
    JsonNode unread = JSON.createObjectNode().put("kind", HasMetadata.getKind(type));
    return new ObjectWrite(
        Verb.DELETE, typeOf(type), namespace, name, unread, JSON.createObjectNode());
  }

  static ObjectWrite of(
      Verb verb, ResourceDefinitionContext type, HasMetadata object, JsonNode body) {
    ObjectMeta metadata = object.getMetadata();
    return new ObjectWrite(
        verb, type, metadata.getNamespace(), metadata.getName(), JSON.valueToTree(object), body);
  }

  static ResourceDefinitionContext typeOf(Class<? extends HasMetadata> type) {
    return ResourceDefinitionContext.fromResourceType(type);
  }

  ObjectWrite withBody(JsonNode other) {
    return new ObjectWrite(verb, type, namespace, name, before, other);
  }

  public String kind() {
    return type.getKind();
  }

  public String apiVersion() {
    return (Fields.text(type.getGroup()).isEmpty() ? "" : type.getGroup() + "/")
        + type.getVersion();
  }

  /** Predicts the object without the API server's defaults. It is empty after a deletion. */
  JsonNode after() {
    return switch (verb) {
      case CREATE -> body;
      case MERGE -> Patches.mergeInto(before.deepCopy(), body);
      case EDIT -> edited();
      case DELETE -> JSON.createObjectNode();
    };
  }

  /** The planners' JSON patches only test values and set them. */
  private JsonNode edited() {
    JsonNode object = before.deepCopy();
    for (JsonNode operation : body) {
      var path = JsonPointer.compile(operation.path("path").asText());
      if (object.at(path.head()) instanceof ArrayNode items) {
        items.set(path.last().getMatchingIndex(), operation.path("value"));
      } else {
        object
            .withObject(path.head())
            .set(path.last().getMatchingProperty(), operation.path("value"));
      }
    }
    return object;
  }

  /** The object may be a Secret. */
  @Override
  public String toString() {
    return kind() + " " + name;
  }
}
