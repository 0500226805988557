package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Names;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/** By when a Pod is evicted though it still takes the writes; an annotation of the Pod. */
public final class EvictionDeadline {
  private EvictionDeadline() {}

  /** Empty when nobody wanted to evict it, or what stands there is no time. */
  public static Optional<Instant> of(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    if (annotations == null || !annotations.containsKey(Names.ANNOTATION_EVICTION)) {
      return Optional.empty();
    }
    try {
      return Optional.of(Instant.parse(annotations.get(Names.ANNOTATION_EVICTION)));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
