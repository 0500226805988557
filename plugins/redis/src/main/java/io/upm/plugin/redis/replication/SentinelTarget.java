package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisReplicationSpec.Monitor;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.plugin.redis.sentinel.SentinelParameters;
import io.upm.spi.topology.Attendant;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A Sentinel that UPM manages, and its desired configuration.
 *
 * @param at its address
 * @param name the master name that clients ask for
 * @param options the options for {@code SENTINEL SET}, in the form that {@code SENTINEL MASTER}
 *     returns
 */
public record SentinelTarget(Endpoint at, String name, Map<String, String> options) {
  /** Why an entry of {@code spec.sentinel} is not a Sentinel that UPM can manage. */
  public static final String NOT_LINKED =
      "it is not a Unit of type %s whose %s names this object"
          .formatted(SentinelEngine.NAME, SentinelEngine.REPLICATION);

  /** Returns the Sentinel that the node is, or that runs in its Pod. */
  public static Optional<SentinelTarget> of(Node node, RedisReplicationSpec spec) {
    return node.attendant().isEmpty()
        ? spec.monitor().map(monitor -> inServerPod(node.endpoint(), monitor))
        : node.attendant()
            .filter(SentinelTarget::isLinkedToTopology)
            .map(unit ->
                new SentinelTarget(
                    node.endpoint(),
                    SentinelEngine.masterName(unit.settings()),
                    SentinelParameters.options(unit.parameters())));
  }

  /**
   * The Unit and the topology must name each other. Otherwise two topologies could fight over one
   * Sentinel.
   */
  private static boolean isLinkedToTopology(Attendant unit) {
    return unit.engine().equals(SentinelEngine.NAME)
        && SentinelEngine.replication(unit.settings()).equals(unit.topology());
  }

  private static SentinelTarget inServerPod(Endpoint server, Monitor monitor) {
    var options = new HashMap<>(SentinelParameters.options(Map.of()));
    options.put(SentinelParameters.DOWN_AFTER, String.valueOf(monitor.downAfterMilliseconds()));
    return new SentinelTarget(
        new Endpoint(server.name(), server.host(), monitor.port()), monitor.name(), options);
  }
}
