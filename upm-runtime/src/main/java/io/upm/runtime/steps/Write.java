package io.upm.runtime.steps;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.MetadataPatch;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An idempotent write that a decision asks for. */
public record Write(Verb verb, HasMetadata object) {
  /** HTTP status codes that a retry will not change. */
  private static final Set<Integer> PERMANENT_ERRORS = Set.of(400, 403, 422);

  /** What is done to an object. Only a GrpcCall can be cancelled. */
  public enum Verb {
    CREATE,
    UPDATE,
    CANCEL,
    /**
     * Stores the annotations and owners of an object that was read, unless it has changed since.
     */
    MERGE_METADATA,
    DELETE
  }

  public String describe() {
    return object.getKind() + " " + object.getMetadata().getName();
  }

  /** Returns the cause if the API server refuses it permanently. */
  public Optional<String> send(KubernetesClient client, Applier applier) {
    try {
      switch (verb) {
        case CREATE -> applier.create(object);
        case UPDATE -> applier.find(object).ifPresent(live -> applier.apply(object, live));
        case CANCEL ->
            client
                .resource(object)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"cancel\": true}}");
        case MERGE_METADATA -> mergeMetadata(client);
        case DELETE -> client.resource(object).delete();
      }
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (!PERMANENT_ERRORS.contains(e.getCode())) {
        throw e;
      }
      return Optional.of(
          "%s is refused: %s"
              .formatted(
                  describe(), e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage()));
    }
  }

  private void mergeMetadata(KubernetesClient client) {
    ObjectMeta metadata = object.getMetadata();
    MetadataPatch.merge(
        client,
        object,
        Map.of(
            "resourceVersion",
            metadata.getResourceVersion(),
            "annotations",
            metadata.getAnnotations(),
            "ownerReferences",
            metadata.getOwnerReferences()));
  }
}
