package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Names;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the Pod annotation that says when its eviction is allowed even if it is still the primary.
 */
public final class EvictionDeadline {
  private EvictionDeadline() {}

  /** Returns empty if no eviction was delayed, or the annotation is malformed. */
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
