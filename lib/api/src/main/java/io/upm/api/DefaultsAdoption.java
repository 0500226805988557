package io.upm.api;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads the names of a UnitSet's outdated defaults, and of those that it is asked to adopt. */
public final class DefaultsAdoption {
  private static final String NO_NAMES = "None";

  private DefaultsAdoption() {}

  /** Returns the names in the set's annotation. The result ignores case. */
  public static SortedSet<String> requested(UnitSet set) {
    return parse(annotation(set, Names.ANNOTATION_ADOPT_DEFAULTS).orElse(""));
  }

  /** Returns the names that the set has from its original; empty if it doesn't name one. */
  public static Optional<SortedSet<String>> inherited(UnitSet set) {
    Optional<SortedSet<String>> names =
        annotation(set, Names.ANNOTATION_INHERITED_DEFAULTS).map(DefaultsAdoption::parse);
    names.ifPresent(all -> all.remove(NO_NAMES));
    return names;
  }

  /** Returns the value of the annotation that {@link #inherited} reads. */
  public static String inheritance(List<String> names) {
    return names.isEmpty() ? NO_NAMES : String.join(",", names);
  }

  /** Returns the names of the lacking defaults that are not unsafe. The result ignores case. */
  public static SortedSet<String> outdated(UnitSet set) {
    return namesIn(set, ConditionTypes.OUTDATED_DEFAULTS);
  }

  /** Returns the names of the lacking defaults that are unsafe. The result ignores case. */
  public static SortedSet<String> unsafe(UnitSet set) {
    return namesIn(set, ConditionTypes.UNSAFE_DEFAULTS);
  }

  /** Returns the names of the defaults that the set has yet to adopt. The result ignores case. */
  public static SortedSet<String> lacking(UnitSet set) {
    SortedSet<String> names = outdated(set);
    names.addAll(unsafe(set));
    names.removeAll(pending(set));
    return names;
  }

  /**
   * Returns the names of the opt-in defaults that the set doesn't have. The result ignores case.
   */
  public static SortedSet<String> optional(UnitSet set) {
    SortedSet<String> names = parse("");
    set.recordedDefaults()
        .orElse(DefaultsStatus.NONE)
        .optIn()
        .forEach((name, has) -> {
          if (!has) {
            names.add(name);
          }
        });
    return names;
  }

  /** Returns the names of all defaults that the set can still adopt. The result ignores case. */
  public static SortedSet<String> adoptable(UnitSet set) {
    SortedSet<String> names = lacking(set);
    names.addAll(optional(set));
    return names;
  }

  /** Returns the lacking defaults with their details. */
  public static List<LackingDefault> rows(UnitSet set) {
    return set.getStatus() == null ? List.of() : set.getStatus().lackingDefaults();
  }

  /** Returns the names of the adopted defaults that are not in effect. The result ignores case. */
  public static SortedSet<String> pending(UnitSet set) {
    SortedSet<String> names = parse("");
    rows(set).stream().filter(LackingDefault::adopted).forEach(row -> names.add(row.name()));
    return names;
  }

  /** Returns one of the two conditions that list lacking defaults. */
  public static Optional<Condition> condition(UnitSet set, String type) {
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), type));
  }

  private static SortedSet<String> namesIn(UnitSet set, String type) {
    return parse(condition(set, type).map(Condition::getReason).orElse(""));
  }

  private static Optional<String> annotation(UnitSet set, String key) {
    return Optional.ofNullable(set.getMetadata().getAnnotations()).map(all -> all.get(key));
  }

  /** Splits a list at commas and spaces. The result ignores case. */
  public static SortedSet<String> parse(String list) {
    var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(List.of(list.split("[,\\s]+", -1)));
    names.remove("");
    return names;
  }
}
