package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Conditions;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.EvictionDeadline;
import io.upm.runtime.unit.UnitDecision.Awaited;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** A Pod that is evicted once another unit takes the writes, or when it is time. Pure. */
final class LateEviction {
  /** Of a topology's label that says whether a unit takes writes; what is before is a plugin's. */
  private static final String ROLE = ".readonly";

  private LateEviction() {}

  /** What is awaited before it is evicted; empty when it isn't to be. */
  static Optional<Awaited> awaited(UnitView view) {
    return deadline(view)
        .map(deadline ->
            new Awaited(
                "another unit takes the writes, so that the Pod can be evicted",
                "it is evicted by %s at the latest; what is in the way: upm topology %s"
                    .formatted(Conditions.time(deadline), SetRef.of(view.unit()).name())));
  }

  /** When to look again though nothing happened. */
  static Optional<Duration> recheck(UnitView view) {
    return deadline(view).map(deadline -> Duration.between(view.now(), deadline));
  }

  private static Optional<Instant> deadline(UnitView view) {
    return view.children()
        .pod()
        .filter(LateEviction::takesWrites)
        .flatMap(EvictionDeadline::of)
        .filter(view.now()::isBefore);
  }

  private static boolean takesWrites(Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    return labels != null
        && labels.entrySet().stream()
            .anyMatch(label -> isRole(label.getKey()) && "false".equals(label.getValue()));
  }

  /** Whether a label of that key says so. */
  static boolean isRole(String key) {
    return key.endsWith(ROLE);
  }
}
