package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.ObjectVersion;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes object whose version a change depends on, as its planner has read it.
 *
 * @param metadata empty if the object doesn't exist yet
 */
public record EditedObject(ObjectVersion version, String kind, JsonNode metadata) {
  /** Each status update changes the resourceVersion, and makes a conditional patch fail. */
  private static final int MAX_ATTEMPTS = 5;

  /** Returns the object with a version that changes with its spec. */
  public static EditedObject ofSpec(HasMetadata object, Supplier<@Nullable JsonNode> state) {
    ObjectMeta metadata = object.getMetadata();
    return new EditedObject(
        ObjectVersion.of(
            object.getKind() + " " + metadata.getName(),
            metadata.getUid(),
            Objects.requireNonNullElse(metadata.getGeneration(), 0L),
            state),
        object.getKind(),
        HubJson.object()
            .put("name", metadata.getName())
            .put("uid", metadata.getUid())
            .put("generation", metadata.getGeneration()));
  }

  /** Returns the object with a version that the caller has derived from its labels. */
  static EditedObject ofLabels(HasMetadata object, ObjectVersion version) {
    return new EditedObject(
        version,
        object.getKind(),
        ObjectVersion.fieldsOf(UserCluster.toJson(object.getMetadata()), "name", "uid", "labels"));
  }

  public String etag() {
    return version.etag();
  }

  boolean isPatchedBy(ClusterWrite write) {
    return write.verb() == ClusterWrite.Verb.MERGE
        && write.kind().equals(kind)
        && write.name().equals(metadata.path("name").asText());
  }

  /** Sends a conditional patch, which fails if the object has changed since it was read. */
  JsonNode sendIfUnchanged(
      ClusterWrite patch, UserCluster cluster, Function<ClusterWrite, JsonNode> sender) {
    for (int attempt = 1; ; attempt++) {
      JsonNode live =
          cluster.findJson(patch.objectPath()).orElseGet(HubJson::object).path("metadata");
      if (!isAsRead(live)) {
        throw new ApiProblem(
            ApiProblem.Reason.STALE,
            "%s was changed at the same time, so this change was not made."
                .formatted(version.subject()));
      }
      JsonNode body = patch.body().deepCopy();
      body.withObjectProperty("metadata").set("resourceVersion", live.path("resourceVersion"));
      try {
        return sender.apply(
            new ClusterWrite(
                patch.verb(), patch.resource(), patch.namespace(), patch.name(), body));
      } catch (ApiProblem problem) {
        if (problem.reason() != ApiProblem.Reason.CONFLICT || attempt == MAX_ATTEMPTS) {
          throw problem;
        }
      }
    }
  }

  private boolean isAsRead(JsonNode live) {
    return metadata
        .propertyStream()
        .allMatch(field ->
            field.getValue().isObject()
                ? field.getValue().equals(live.path(field.getKey()))
                : field.getValue().asText("").equals(live.path(field.getKey()).asText("")));
  }
}
