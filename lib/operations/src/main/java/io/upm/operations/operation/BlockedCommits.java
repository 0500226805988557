package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.spi.topology.NodeReport;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns before a restart or an eviction during which commits wait. It does no I/O.
 *
 * @param replicas the nodes with the detail {@link NodeReport#BLOCKS_COMMITS}, sorted
 */
public record BlockedCommits(List<String> replicas) {
  public static final BlockedCommits NONE = new BlockedCommits(List.of());

  public static BlockedCommits of(Snapshot snapshot) {
    return new BlockedCommits(
        snapshot.topologies().stream().flatMap(one -> of(one).replicas().stream()).toList());
  }

  public static BlockedCommits of(GenericKubernetesResource topology) {
    return new BlockedCommits(
        Fields.entries(Fields.at(topology, "status", "topology")).entrySet().stream()
            .filter(node -> Boolean.TRUE.equals(node.getValue().get(NodeReport.BLOCKS_COMMITS)))
            .map(Map.Entry::getKey)
            .sorted()
            .toList());
  }

  /**
   * Returns the warning for units that go down one after the other.
   *
   * @param primary it takes the place of such a replica, because it is switched over first
   */
  public Optional<String> warning(Collection<String> units, String primary) {
    List<String> affected =
        units.stream()
            .filter(
                unit -> replicas.contains(unit) || (unit.equals(primary) && !replicas.isEmpty()))
            .distinct()
            .sorted()
            .toList();
    return affected.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Commits wait while %s is down, because the primary has no synchronous replica to spare. One more unit would avoid that."
                .formatted(String.join(" or ", affected)));
  }
}
