package io.upm.runtime.rollout;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the failures that agents report mean for a plugin version. Has no side effects.
 *
 * <p>A tenant controls its Pods, and so what their agents report. It can also create any number of
 * units. So a namespace counts once, and its reports affect no other namespace unless a second one
 * confirms them.
 */
public sealed interface RolloutVerdict {
  /** The number of namespaces whose failures count against a version everywhere. */
  int CONFIRMING_NAMESPACES = 2;

  /** No agent reports a failure. */
  record NoFailure() implements RolloutVerdict {}

  /** No further unit of this namespace gets the version. The other namespaces continue. */
  record HeldBack(String namespace, String reason) implements RolloutVerdict {}

  /** No further unit gets the version, and it may be rolled back. */
  record Failed(String reason) implements RolloutVerdict {}

  /**
   * Judges a version. If only the failing namespace should have it, no other one could confirm the
   * failure or would be affected by a rollback, so one report is enough.
   *
   * @param namespaces those with a unit that should have the version, whether or not it has
   *     reported
   */
  static RolloutVerdict of(Collection<UnitFinding> failures, Set<String> namespaces) {
    var reasons = new TreeMap<String, String>();
    failures.stream()
        .sorted(Comparator.comparing(failure -> failure.unit().name()))
        .forEach(failure -> reasons.putIfAbsent(failure.namespace(), failure.description()));
    if (reasons.isEmpty()) {
      return new NoFailure();
    }
    String reason =
        reasons.values().stream().limit(CONFIRMING_NAMESPACES).collect(Collectors.joining("; "));
    return reasons.size() >= CONFIRMING_NAMESPACES || reasons.keySet().containsAll(namespaces)
        ? new Failed(reason)
        : new HeldBack(reasons.firstKey(), reason);
  }

  /** Returns whether the units of a namespace must keep the version that they have. */
  default boolean holdsBack(String namespace) {
    return switch (this) {
      case NoFailure _ -> false;
      case HeldBack held -> held.namespace().equals(namespace);
      case Failed _ -> true;
    };
  }

  /** Returns why the version has failed for all namespaces, if it has. */
  default Optional<String> failureForAll() {
    return this instanceof Failed failed ? Optional.of(failed.reason()) : Optional.empty();
  }
}
