package io.upm.plugin.zookeeper.cluster;

import static io.upm.plugin.zookeeper.cluster.EnsembleSpec.idOf;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.StoredData;
import io.upm.plugin.zookeeper.engine.VolumeNote;
import io.upm.spi.topology.Reading;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What one look saw, by the names of units.
 *
 * @param volumes what agents said before the servers were asked
 * @param servers empty for one that answers and doesn't serve
 * @param storedData what agents said about the data of servers that don't serve
 */
public record EnsembleLook(
    Map<String, VolumeNote> volumes,
    Map<String, Reading<Optional<ServingMember>>> servers,
    Map<String, StoredData> storedData) {
  public EnsembleLook {
    volumes = Map.copyOf(volumes);
    servers = Map.copyOf(servers);
    storedData = Map.copyOf(storedData);
  }

  /** One in which no agent reports stored data. */
  public EnsembleLook(
      Map<String, VolumeNote> volumes, Map<String, Reading<Optional<ServingMember>>> servers) {
    this(volumes, servers, Map.of());
  }

  StoredData stored(ListedServer server) {
    return storedData.getOrDefault(server.name(), StoredData.UNKNOWN);
  }

  Optional<VolumeNote> volume(ListedServer server) {
    return Optional.ofNullable(volumes.get(server.name()));
  }

  /** Not if another one answers there: an address may have passed on to it. */
  Optional<ServingMember> serving(ListedServer server) {
    return Optional.ofNullable(servers.get(server.name()))
        .flatMap(Reading::value)
        .flatMap(Function.identity())
        .filter(member -> member.id() == idOf(server));
  }
}
