package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.hub.api.HubJson;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import io.upm.operations.planner.ObjectWrite;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One write to the API server. It is data, so that it can be previewed before it is sent.
 *
 * @param namespace empty for a cluster-scoped kind
 * @param body the manifest or the patch; for a deletion, its options
 */
public record ClusterWrite(
    Verb verb, ResourcePath resource, String namespace, String name, JsonNode body) {
  private static final String FIELD_MANAGER = "upm-hub";

  /** How the object is written. */
  public enum Verb {
    CREATE("POST", GatewayRequest.JSON),
    MERGE("PATCH", "application/merge-patch+json"),
    EDIT("PATCH", "application/json-patch+json"),
    DELETE("DELETE", GatewayRequest.JSON);

    private final String method;
    private final String contentType;

    Verb(String method, String contentType) {
      this.method = method;
      this.contentType = contentType;
    }
  }

  static ClusterWrite of(ObjectWrite write) {
    var resource = new ResourcePath(write.apiVersion(), write.kind(), write.type().getPlural());
    return new ClusterWrite(
        Verb.valueOf(write.verb().name()),
        resource,
        Objects.toString(write.namespace(), ""),
        write.name(),
        write.body());
  }

  public static ClusterWrite create(Class<? extends HasMetadata> type, JsonNode manifest) {
    return of(ObjectWrite.create(type, manifest));
  }

  public static ClusterWrite merge(
      Class<? extends HasMetadata> type, String namespace, String name, JsonNode patch) {
    return new ClusterWrite(Verb.MERGE, ResourcePath.of(type), namespace, name, patch);
  }

  /** Deletes this very object, and not a later one of the same name. */
  public static ClusterWrite delete(HasMetadata object) {
    return of(ObjectWrite.delete(object));
  }

  public static ClusterWrite delete(
      Class<? extends HasMetadata> type, String namespace, String name) {
    return new ClusterWrite(Verb.DELETE, ResourcePath.of(type), namespace, name, HubJson.object());
  }

  public String kind() {
    return resource.kind();
  }

  public String objectPath() {
    return resource.object(namespace, name);
  }

  /**
   * Sends the write for real, and returns the object as it is afterwards. The caller has checked
   * and audited it.
   */
  public JsonNode sendTo(UserCluster cluster) {
    JsonNode object = sendTo(cluster, Mode.REAL, Map.of()).object();
    if (changesRights()) {
      cluster.cluster().reviews().expire();
    }
    return object;
  }

  /**
   * Whether the write counts as done if its object is gone. A scale-in can delete a Unit at any
   * time, and that must not keep a change from reaching the other units.
   */
  public boolean toleratesMissingObject() {
    return verb == Verb.DELETE || (verb == Verb.MERGE && kind().equals("Unit"));
  }

  /** Whether cached permissions are outdated after it. */
  public boolean changesRights() {
    return kind().endsWith("RoleBinding");
  }

  /**
   * @param requestFields the request's field for each prefix of a manifest's field
   */
  Written sendTo(UserCluster cluster, Mode mode, Map<String, String> requestFields) {
    GatewayResponse response =
        cluster.send(verb.method, path(mode), verb.contentType, payload(mode).toString());
    String answer = cluster.text(response);
    if (toleratesMissingObject() && response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
      return new Written(HubJson.object(), List.of());
    }
    if (!response.succeeded()) {
      throw KubernetesErrors.toProblem(response.status(), answer, requestFields);
    }
    return new Written(cluster.parse(answer), response.warnings());
  }

  /** The object as it is after a write, and the API server's warnings about it. */
  record Written(JsonNode object, List<String> warnings) {}

  /** Whether a write takes effect. */
  enum Mode {
    DRY_RUN,
    REAL
  }

  private String path(Mode mode) {
    if (verb == Verb.DELETE) {
      return objectPath();
    }
    return (verb == Verb.CREATE ? resource.collection(namespace) : objectPath())
        + "?fieldValidation=Strict&fieldManager="
        + FIELD_MANAGER
        + (mode == Mode.DRY_RUN ? "&dryRun=All" : "");
  }

  /**
   * The API server ignores the query of a deletion that has a body, so its dry run is in the
   * options.
   */
  private JsonNode payload(Mode mode) {
    if (verb != Verb.DELETE) {
      return body;
    }
    ObjectNode options = HubJson.object().put("apiVersion", "v1").put("kind", "DeleteOptions");
    body.properties().forEach(option -> options.set(option.getKey(), option.getValue()));
    if (mode == Mode.DRY_RUN) {
      options.putArray("dryRun").add("All");
    }
    return options;
  }

  /** The body may be a Secret. */
  @Override
  public String toString() {
    return "%s %s %s/%s".formatted(verb, kind(), namespace, name);
  }

  /** Whether the object's name would differ each time its change is planned. */
  public boolean hasGeneratedName() {
    return verb == Verb.CREATE && (kind().equals("Backup") || !body.path("metadata").has("name"));
  }
}
