package io.upm.runtime.topology.standby;

import io.upm.spi.topology.Node;
import io.upm.spi.topology.StandbyProtocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a unit's agent has reported in the {@link StandbyProtocol}. */
public record StandbyNode(String name, Map<String, String> values) {
  /** Returns the units whose agents report health facts. */
  public static List<StandbyNode> fromFacts(List<Node> nodes) {
    return nodes.stream()
        .flatMap(node ->
            node.health().map(health -> new StandbyNode(node.name(), health.facts())).stream())
        .toList();
  }

  Optional<String> value(String key) {
    return Optional.ofNullable(values.get(key)).filter(text -> !text.isEmpty());
  }

  Optional<Long> number(String key) {
    return value(key).map(Long::valueOf);
  }

  boolean is(String role) {
    return role.equals(values.get(StandbyProtocol.ROLE));
  }

  /** Whether it knows another set as the primary. */
  public boolean isSuperseded() {
    return is(StandbyProtocol.FOLLOWING) || is(StandbyProtocol.FENCED);
  }

  /** Whether it still follows the set that was the primary before its own. */
  public boolean hasMissedPromotion(StandbyMemory state) {
    return isSuperseded() && epoch() < state.epoch();
  }

  public long epoch() {
    return number(StandbyProtocol.EPOCH).orElse(0L);
  }

  String peer() {
    return value(StandbyProtocol.PEER).orElse("");
  }

  /** Returns the values whose keys have a prefix, without it. */
  public Map<String, String> withPrefix(String prefix) {
    return values.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(
                entry -> entry.getKey().substring(prefix.length()), Map.Entry::getValue));
  }

  /** Omits the values, which may include passwords. */
  @Override
  public String toString() {
    return name;
  }
}
