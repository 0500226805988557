package io.upm.plugin.redis.cluster;

import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;

/**
 * The state that was read from all servers.
 *
 * @param at the time of the observation
 * @param servers each server's state, or the reason why it is unknown, by name
 * @param blockedSlots the slots that can't be migrated for now, with the reasons
 */
public record ClusterObservation(
    Instant at,
    Map<String, Reading<ClusterMemberState>> servers,
    Map<Integer, String> blockedSlots) {
  public ClusterObservation {
    servers = Map.copyOf(servers);
    blockedSlots = Map.copyOf(blockedSlots);
  }

  /** Creates an observation without blocked slots. */
  public ClusterObservation(Instant at, Map<String, Reading<ClusterMemberState>> servers) {
    this(at, servers, Map.of());
  }
}
