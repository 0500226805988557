package io.upm.runtime.kube;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Optional;

/**
 * Updates the labels and annotations of a running Pod. A Pod can't be applied again as a whole,
 * because its spec is immutable. The managed fields show which keys this manager set before and has
 * to remove. Labels of other managers, such as a topology's, are kept.
 */
public final class PodMetadata {
  private PodMetadata() {}

  /**
   * Returns the JSON merge patch that updates labels and annotations, or empty if none is needed.
   *
   * @param manager the field manager that created and patched the Pod
   */
  public static Optional<String> patch(Pod live, Pod desired, String manager) {
    OwnedFields owned = OwnedFields.of(live, manager, "Update").orElse(OwnedFields.NONE);
    ObjectNode metadata = JsonNodeFactory.instance.objectNode();
    difference(
            owned,
            "labels",
            orEmpty(live.getMetadata().getLabels()),
            orEmpty(desired.getMetadata().getLabels()))
        .ifPresent(labels -> metadata.set("labels", labels));
    difference(
            owned,
            "annotations",
            orEmpty(live.getMetadata().getAnnotations()),
            orEmpty(desired.getMetadata().getAnnotations()))
        .ifPresent(annotations -> metadata.set("annotations", annotations));
    if (metadata.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(JsonNodeFactory.instance.objectNode().set("metadata", metadata).toString());
  }

  private static Optional<ObjectNode> difference(
      OwnedFields owned, String field, Map<String, String> live, Map<String, String> desired) {
    ObjectNode changes = JsonNodeFactory.instance.objectNode();
    desired.forEach((key, value) -> {
      if (!value.equals(live.get(key))) {
        changes.put(key, value);
      }
    });
    for (String key : owned.keys("metadata", field)) {
      if (!desired.containsKey(key) && live.containsKey(key)) {
        changes.putNull(key);
      }
    }
    return changes.isEmpty() ? Optional.empty() : Optional.of(changes);
  }

  private static Map<String, String> orEmpty(Map<String, String> map) {
    return map == null ? Map.of() : map;
  }
}
