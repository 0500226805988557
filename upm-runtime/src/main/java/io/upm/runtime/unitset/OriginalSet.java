package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.NetworkPolicySpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known about the set whose data a new one continues.
 *
 * @param safety the names in its {@code status.defaults.safety}
 * @param parameters those of its spec
 * @param networkPolicy the policy that the new set gets if its spec has none
 */
public record OriginalSet(
    List<String> safety,
    Map<String, JsonNode> parameters,
    Optional<NetworkPolicySpec> networkPolicy) {}
