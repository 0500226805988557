package io.upm.plugin.zookeeper.cluster;

import static io.upm.plugin.zookeeper.cluster.EnsembleSpec.idOf;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.StoredData;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.spi.topology.Reading;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state that was read from an ensemble, by Unit name.
 *
 * @param volumes the agents' reports, taken before the servers were queried
 * @param servers each server's state; empty if it answers but is not serving requests
 * @param storedData the agents' reports on the data of servers that are not serving
 */
public record EnsembleObservation(
    Map<String, ZookeeperVolumeState> volumes,
    Map<String, Reading<Optional<ServingMember>>> servers,
    Map<String, StoredData> storedData) {
  public EnsembleObservation {
    volumes = Map.copyOf(volumes);
    servers = Map.copyOf(servers);
    storedData = Map.copyOf(storedData);
  }

  /** Creates an observation without stored data. */
  public EnsembleObservation(
      Map<String, ZookeeperVolumeState> volumes,
      Map<String, Reading<Optional<ServingMember>>> servers) {
    this(volumes, servers, Map.of());
  }

  StoredData stored(ListedServer server) {
    return storedData.getOrDefault(server.name(), StoredData.UNKNOWN);
  }

  Optional<ZookeeperVolumeState> volume(ListedServer server) {
    return Optional.ofNullable(volumes.get(server.name()));
  }

  /**
   * Returns empty if a server with another id answers, because the address may have been
   * reassigned.
   */
  Optional<ServingMember> serving(ListedServer server) {
    return Optional.ofNullable(servers.get(server.name()))
        .flatMap(Reading::value)
        .flatMap(Function.identity())
        .filter(member -> member.id() == idOf(server));
  }
}
