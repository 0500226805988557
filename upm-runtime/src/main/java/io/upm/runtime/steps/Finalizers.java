package io.upm.runtime.steps;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.runtime.kube.MetadataPatch;
import java.util.Map;
import java.util.stream.Stream;

/** Changes an object's finalizers, on condition that it is unchanged. */
public final class Finalizers {
  private Finalizers() {}

  public static <T extends HasMetadata> T add(KubernetesClient client, T object, String name) {
    return replace(client, object, Stream.concat(object.getFinalizers().stream(), Stream.of(name)));
  }

  public static <T extends HasMetadata> T remove(KubernetesClient client, T object, String name) {
    return replace(
        client, object, object.getFinalizers().stream().filter(one -> !one.equals(name)));
  }

  private static <T extends HasMetadata> T replace(
      KubernetesClient client, T object, Stream<String> names) {
    return MetadataPatch.merge(
        client,
        object,
        Map.of(
            "resourceVersion",
            object.getMetadata().getResourceVersion(),
            "finalizers",
            names.distinct().toList()));
  }
}
