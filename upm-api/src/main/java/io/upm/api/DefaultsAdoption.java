package io.upm.api;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads the names of a UnitSet's outdated defaults, and of those that it is asked to adopt. */
public final class DefaultsAdoption {
  private DefaultsAdoption() {}

  /** Returns the names in the set's annotation. The result ignores case. */
  public static SortedSet<String> requested(UnitSet set) {
    return parse(
        Optional.ofNullable(set.getMetadata().getAnnotations())
            .map(all -> all.get(Names.ANNOTATION_ADOPT_DEFAULTS))
            .orElse(""));
  }

  /** Returns the names in the set's status. The result ignores case. */
  public static SortedSet<String> outdated(UnitSet set) {
    return parse(condition(set).map(Condition::getReason).orElse(""));
  }

  public static Optional<Condition> condition(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.OUTDATED_DEFAULTS));
  }

  /** Splits a list at commas and spaces. The result ignores case. */
  public static SortedSet<String> parse(String list) {
    var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(List.of(list.split("[,\\s]+", -1)));
    names.remove("");
    return names;
  }
}
