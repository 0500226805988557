package io.upm.runtime.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.PartialRead;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outcome of a GrpcCall or Backup, in an annotation. Velero restores objects without their
 * status, so they would otherwise run again.
 *
 * @param name the object's name; a copy with another name is a new request
 * @param uid the object's UID, which differs in a restored object
 * @param status its final status; empty while it is unfinished
 */
public record SavedOutcome(String name, String uid, JsonNode status) {
  private static final int MAX_VALUES_LENGTH = 64_000;

  /** These fields are large, or no part of the outcome. */
  private static final List<String> OMITTED =
      List.of("observedGeneration", "log", "progress", "waitingFor");

  /** Returns the outcome of the original, if the object was restored without its status. */
  public static Optional<SavedOutcome> ofRestored(CustomResource<?, ?> object) {
    ObjectMeta metadata = object.getMetadata();
    return object.getStatus() != null
        ? Optional.empty()
        : JsonAnnotations.read(object, Names.ANNOTATION_OUTCOME, SavedOutcome.class)
            .filter(saved ->
                metadata.getName().equals(saved.name()) && !metadata.getUid().equals(saved.uid()));
  }

  /** Returns the status for the restored object, or empty if the original had not finished. */
  public <S> Optional<S> finalStatus(HasMetadata restored, Class<S> type) {
    if (!(status instanceof ObjectNode fields) || fields.isEmpty()) {
      return Optional.empty();
    }
    var json = new JsonMapper();
    try {
      return Optional.of(
          PartialRead.of(
                  fields
                      .deepCopy()
                      .put("observedGeneration", restored.getMetadata().getGeneration()),
                  tree -> json.treeToValue(tree, type))
              .value());
    } catch (IOException edited) {
      return Optional.empty();
    }
  }

  /**
   * Writes the annotation if it differs, and returns the object as it is then. Fails with a
   * conflict if the object has changed since it was read.
   */
  public static <R extends HasMetadata> R save(
      KubernetesClient client, R live, Optional<? extends Record> finalStatus) {
    ObjectMeta metadata = live.getMetadata();
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    finalStatus.ifPresent(status -> fields.setAll((ObjectNode) CanonicalJson.tree(status)));
    // Annotations have a size limit, and an action may return a long report.
    if (fields.path("values").toString().length() > MAX_VALUES_LENGTH) {
      fields.remove("values");
    }
    String text =
        JsonAnnotations.write(
            new SavedOutcome(metadata.getName(), metadata.getUid(), fields.remove(OMITTED)));
    if (text.equals(metadata.getAnnotations().get(Names.ANNOTATION_OUTCOME))) {
      return live;
    }
    return MetadataPatch.merge(
        client,
        live,
        Map.of(
            "resourceVersion",
            metadata.getResourceVersion(),
            "annotations",
            Map.of(Names.ANNOTATION_OUTCOME, text)));
  }
}
