package io.upm.runtime.topology;

import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks one topology's plugin whether a replica's volumes may be deleted. Anything but its fresh
 * consent is an obstacle. It runs on the caller's thread, so that it delays no failover.
 */
final class ReplacementCheck {
  static final String NOT_READY = "The topology is changing or not ready.";

  /** The plugin's queries may be expensive, and an obstacle may last for days. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);

  private final TopologyDependencies dependencies;
  private final ExclusivePluginCalls pluginCalls = new ExclusivePluginCalls();
  private @Nullable Refusal lastRefusal;

  private record Refusal(String node, String message, Instant retryAt) {}

  ReplacementCheck(TopologyDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /**
   * Returns why the node's volumes must be kept.
   *
   * @param reader reads the topology object from the API server
   */
  synchronized Optional<String> findObstacle(
      ManagedTopology topology, Supplier<Optional<TopologyResource>> reader, String node) {
    if (lastRefusal != null
        && lastRefusal.node().equals(node)
        && dependencies.clock().instant().isBefore(lastRefusal.retryAt())) {
      return Optional.of(lastRefusal.message());
    }
    TopologyResource object = reader.get().orElse(null);
    if (object == null || steadySource(object).isEmpty()) {
      return Optional.of(NOT_READY);
    }
    Optional<String> obstacle =
        ask(new ReconcileContext(object, topology, MemoryFields.read(object.status())), node);
    if (obstacle.isPresent()) {
      lastRefusal =
          new Refusal(node, obstacle.get(), dependencies.clock().instant().plus(RETRY_INTERVAL));
      return obstacle;
    }
    // A failover or switchover may have begun while the plugin was asked.
    return reader
            .get()
            .filter(now ->
                now.generation() == object.generation()
                    && steadySource(now).equals(steadySource(object)))
            .isPresent()
        ? Optional.empty()
        : Optional.of(NOT_READY);
  }

  /** Returns the source of a topology that is ready and isn't changing it. */
  private static Optional<String> steadySource(TopologyResource object) {
    Memory memory = MemoryFields.read(object.status());
    return memory.source().filter(_ -> object.ready() && memory.intent().isEmpty());
  }

  private Optional<String> ask(ReconcileContext context, String node) {
    Optional<String> pause = context.object().pauseAnnotation();
    if (pause.isPresent()) {
      return Optional.of(
          "The topology is paused, so it would not re-clone the unit. Remove the annotation %s from %s %s."
              .formatted(pause.get(), context.topology().kind().name(), context.object().name()));
    }
    try {
      return new TopologyObserver(dependencies, pluginCalls, names -> Map.of())
          .findReplacementObstacle(context, node);
    } catch (InvalidSpecException | PluginException | PluginFault | PluginDrainedException e) {
      return Optional.of(
          "It is unknown whether the unit can be re-cloned, so the check is repeated: "
              + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(NOT_READY);
    }
  }

  /** A fenced node counts as ready. But it is no current copy of the data, and isn't refilled. */
  static Optional<String> findObstacleIn(TopologyReport report, String namespace) {
    if (!report.ready()) {
      return Optional.of(NOT_READY);
    }
    return report.nodes().stream()
        .filter(node -> node.role().equals("None"))
        .findFirst()
        .map(node ->
            "Unit %1$s doesn't replicate. If it is fenced, run: upm unfence %1$s -n %2$s"
                .formatted(node.name(), namespace));
  }

  /** If every node accepts writes, the source is only the node that administration goes through. */
  static Optional<String> findPrimaryObstacle(TopologyReport report, Memory memory, String node) {
    boolean hasNoPrimary =
        report.nodes().size() > 1
            && report.nodes().stream()
                .allMatch(one -> one.route().equals(Optional.of(NodeReport.Route.READWRITE)));
    return memory
        .source()
        .filter(source -> source.equals(node) && !hasNoPrimary)
        .map(_ -> "It is the primary. Switch over to another unit first.");
  }
}
