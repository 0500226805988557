package io.upm.runtime.topology.routing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds JSON merge patches for Pods. Server-side apply won't do, because labels of other field
 * managers, such as the legacy operator, must be removed too.
 */
public final class PodPatch {
  private PodPatch() {}

  /**
   * Returns a patch that sets labels. The UID keeps it from applying to another Pod of that name.
   *
   * @param labels a null value removes the label
   */
  public static String labels(String uid, Map<String, @Nullable String> labels) {
    return metadata(uid, "labels", labels);
  }

  /** Returns a patch that sets one annotation, with the same UID check. */
  public static String annotation(String uid, String key, String value) {
    return metadata(uid, "annotations", Map.of(key, value));
  }

  private static String metadata(
      String uid, String field, Map<String, ? extends @Nullable String> texts) {
    var metadata = JsonNodeFactory.instance.objectNode().put("uid", uid);
    texts.forEach(metadata.putObject(field)::put);
    return JsonNodeFactory.instance.objectNode().set("metadata", metadata).toString();
  }
}
