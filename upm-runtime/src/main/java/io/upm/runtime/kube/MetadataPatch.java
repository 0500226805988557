package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;

/** Changes an object's metadata with a JSON merge patch. */
public final class MetadataPatch {
  private MetadataPatch() {}

  /**
   * Returns the patched object. A {@code resourceVersion} among the fields makes it conditional.
   */
  public static <T extends HasMetadata> T merge(
      KubernetesClient client, T object, Map<String, Object> fields) {
    return client
        .resource(object)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            client.getKubernetesSerialization().asJson(Map.of("metadata", fields)));
  }
}
