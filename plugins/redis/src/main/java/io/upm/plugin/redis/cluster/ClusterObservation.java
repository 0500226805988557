package io.upm.plugin.redis.cluster;

import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * The state that was read from all servers.
 *
 * @param at the time of the observation
 * @param servers each server's state, or the reason why it is unknown, by name
 * @param blockedSlots the slots that can't be migrated for now, with the reasons
 * @param killable the hung servers whose agent can kill them
 * @param lossAccepted the servers that may go on without the data that they have lost
 */
public record ClusterObservation(
    Instant at,
    Map<String, Reading<ClusterMemberState>> servers,
    Map<Integer, String> blockedSlots,
    Set<String> killable,
    Set<String> lossAccepted) {
  public ClusterObservation {
    servers = Map.copyOf(servers);
    blockedSlots = Map.copyOf(blockedSlots);
    killable = Set.copyOf(killable);
    lossAccepted = Set.copyOf(lossAccepted);
  }

  /** Creates an observation in which no server can be killed. */
  public ClusterObservation(
      Instant at,
      Map<String, Reading<ClusterMemberState>> servers,
      Map<Integer, String> blockedSlots) {
    this(at, servers, blockedSlots, Set.of(), Set.of());
  }

  /** Creates an observation without blocked slots. */
  public ClusterObservation(Instant at, Map<String, Reading<ClusterMemberState>> servers) {
    this(at, servers, Map.of());
  }
}
