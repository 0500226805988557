package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.upm.api.Unit;
import io.upm.runtime.unit.pod.InheritedMetadata;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Predicts the labels of a unit's Pod without reading the Pod. They are its Unit's labels, and the
 * topology's name and role labels, whose prefix depends on the plugin. Has no side effects.
 */
final class PodLabels {
  private static final Set<String> ROLES = Set.of("true", "false");

  private final Map<String, String> own;
  private final Set<String> topology;

  PodLabels(SetPlan plan, Unit unit) {
    own = InheritedMetadata.inherited(unit);
    topology = plan.spec().topology() == null ? Set.of() : Set.of(plan.name());
  }

  /** Whether a budget selects the Pod, or would select it in another role. */
  boolean isSelectedBy(PodDisruptionBudgetSpec budget) {
    LabelSelector selector = budget.getSelector();
    return selector != null
        && selector.getMatchLabels().entrySet().stream()
            .allMatch(label -> possibleValues(label.getKey()).contains(label.getValue()))
        && selector.getMatchExpressions().stream().allMatch(this::matches);
  }

  private boolean matches(LabelSelectorRequirement requirement) {
    Set<String> values = possibleValues(requirement.getKey());
    Collection<String> named = requirement.getValues();
    return switch (requirement.getOperator()) {
      case "In" -> values.stream().anyMatch(named::contains);
      case "NotIn" -> values.isEmpty() || !named.containsAll(values);
      case "Exists" -> !values.isEmpty();
      default -> values.isEmpty();
    };
  }

  /** Returns the values that a label can have, or an empty set if the Pod doesn't have it. */
  private Set<String> possibleValues(String key) {
    String value = own.get(key);
    if (value != null) {
      return Set.of(value);
    }
    if (topology.isEmpty() || !key.contains("/")) {
      return Set.of();
    }
    return key.endsWith(".name") ? topology : key.endsWith(".readonly") ? ROLES : Set.of();
  }
}
