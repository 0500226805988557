package io.upm.plugin.zookeeper.cluster;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The persisted state of an ensemble.
 *
 * @param ensemble the id of the authoritative ensemble; empty before the first bootstrap
 * @param version the latest configuration version observed; -1 before the first leader
 * @param unitsNotRemovable the Units that were voters at that version, or may have become voters
 *     since
 * @param ignoredTokens the tokens of restore or recover requests that came after their Units were
 *     released
 */
record EnsembleMemory(
    String ensemble, long version, List<String> unitsNotRemovable, List<String> ignoredTokens) {
  static EnsembleMemory of(Memory memory) {
    Map<String, String> facts = memory.facts();
    return new EnsembleMemory(
        facts.getOrDefault("ensemble", ""),
        Long.parseLong(facts.getOrDefault("version", "-1"), 16),
        NamesFact.split(facts.getOrDefault("members", "")),
        NamesFact.split(facts.getOrDefault("passed", "")));
  }

  Map<String, String> facts() {
    return Map.of(
        "ensemble",
        ensemble,
        "version",
        Long.toString(version, 16),
        "members",
        String.join(",", unitsNotRemovable),
        "passed",
        String.join(",", ignoredTokens));
  }

  EnsembleMemory withKept(String unit, Optional<String> staleToken) {
    return new EnsembleMemory(
        ensemble,
        version,
        Stream.concat(unitsNotRemovable.stream(), Stream.of(unit)).toList(),
        Stream.concat(ignoredTokens.stream(), staleToken.stream()).toList());
  }

  /** Whether a Unit's Pod may be deleted. */
  boolean isReleased(String unit) {
    return version >= 0 && !unitsNotRemovable.contains(unit);
  }
}
