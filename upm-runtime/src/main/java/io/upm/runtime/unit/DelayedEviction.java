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

/**
 * Reports a primary's eviction that is delayed until after a switchover or a deadline. Has no side
 * effects.
 */
final class DelayedEviction {
  /** The suffix of a topology's role label. The prefix depends on the plugin. */
  private static final String ROLE_LABEL_SUFFIX = ".readonly";

  private DelayedEviction() {}

  /** Returns what the eviction is waiting for, or empty if none is delayed. */
  static Optional<Awaited> awaited(UnitView view) {
    return deadline(view)
        .map(deadline ->
            new Awaited(
                "waiting for a switchover, so that the Pod can be evicted",
                ("the eviction is allowed from %s at the latest; to see what blocks the"
                        + " switchover, run: upm topology %s")
                    .formatted(Conditions.time(deadline), SetRef.of(view.unit()).name())));
  }

  /** Returns the time until the deadline, when the Unit has to be reconciled again. */
  static Optional<Duration> recheck(UnitView view) {
    return deadline(view).map(deadline -> Duration.between(view.now(), deadline));
  }

  private static Optional<Instant> deadline(UnitView view) {
    return view.children()
        .pod()
        .filter(DelayedEviction::isPrimary)
        .flatMap(EvictionDeadline::of)
        .filter(view.now()::isBefore);
  }

  static boolean isPrimary(Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    return labels != null
        && labels.entrySet().stream()
            .anyMatch(label -> isRoleLabel(label.getKey()) && "false".equals(label.getValue()));
  }

  /** Returns the key of the label with the name of the topology that has set a role label. */
  static String topologyLabelOf(String roleLabel) {
    return roleLabel.substring(0, roleLabel.length() - ROLE_LABEL_SUFFIX.length()) + ".name";
  }

  static boolean isRoleLabel(String key) {
    return key.endsWith(ROLE_LABEL_SUFFIX);
  }
}
