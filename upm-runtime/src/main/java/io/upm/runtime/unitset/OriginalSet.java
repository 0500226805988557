package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.DefaultsAdoption;
import io.upm.api.NetworkPolicySpec;
import io.upm.api.UnitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known about the set whose data a new one continues.
 *
 * @param safety the names in its {@code status.defaults.safety}
 * @param parameters those of its spec
 * @param networkPolicy that of its spec
 * @param isCopied whether the new set exists beside it, and so must not be easier to reach
 */
public record OriginalSet(
    List<String> safety,
    Map<String, JsonNode> parameters,
    Optional<NetworkPolicySpec> networkPolicy,
    boolean isCopied) {
  /** An original about which nothing is recorded. */
  public static final OriginalSet UNKNOWN =
      new OriginalSet(List.of(), Map.of(), Optional.empty(), /* isCopied= */ false);

  /** Returns what a restore or a move has written into the set's annotation. */
  public static Optional<OriginalSet> namedBy(UnitSet set) {
    return DefaultsAdoption.inherited(set)
        .map(names ->
            new OriginalSet(List.copyOf(names), Map.of(), Optional.empty(), /* isCopied= */ false));
  }

  OriginalSet withSafetyOf(OriginalSet other) {
    return new OriginalSet(other.safety, parameters, networkPolicy, isCopied);
  }
}
