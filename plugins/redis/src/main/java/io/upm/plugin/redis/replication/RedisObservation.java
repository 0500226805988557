package io.upm.plugin.redis.replication;

import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state that was read from all servers and Sentinels.
 *
 * @param at the time of the observation
 * @param servers each server's state, or the reason why it is unknown, by name
 * @param ended the servers whose process has ended, according to their agent
 * @param hung the servers whose process runs but doesn't answer even its agent, and a source whose
 *     pings a replica misses and whose host accepts no connection
 * @param sentinels the state of each Sentinel that UPM manages, by the name of its Unit or of the
 *     server in the same Pod
 * @param removedSentinels the state of Sentinels that UPM configured and that are no longer in the
 *     spec
 * @param announced the address that each server announces to its source; not read when Sentinels
 *     run in the servers' Pods
 * @param killable the hung servers whose agent can kill them
 * @param sentinelTargets the Sentinels that UPM manages for the spec, whether or not they answer
 */
public record RedisObservation(
    Instant at,
    Map<String, Reading<RedisServerState>> servers,
    Set<String> ended,
    Set<String> hung,
    Map<String, Reading<SentinelState>> sentinels,
    Map<String, Reading<SentinelState>> removedSentinels,
    Map<String, Address> announced,
    Set<String> killable,
    List<SentinelTarget> sentinelTargets) {
  public RedisObservation {
    servers = Map.copyOf(servers);
    ended = Set.copyOf(ended);
    hung = Set.copyOf(hung);
    sentinels = Map.copyOf(sentinels);
    removedSentinels = Map.copyOf(removedSentinels);
    announced = Map.copyOf(announced);
    killable = Set.copyOf(killable);
    sentinelTargets = List.copyOf(sentinelTargets);
  }

  /** Creates an observation in which no server can be killed. */
  public RedisObservation(
      Instant at,
      Map<String, Reading<RedisServerState>> servers,
      Set<String> ended,
      Set<String> hung,
      Map<String, Reading<SentinelState>> sentinels,
      Map<String, Reading<SentinelState>> removedSentinels,
      Map<String, Address> announced) {
    this(at, servers, ended, hung, sentinels, removedSentinels, announced, Set.of(), List.of());
  }

  /** Creates an observation without Sentinels. */
  public RedisObservation(
      Instant at, Map<String, Reading<RedisServerState>> servers, Set<String> ended) {
    this(at, servers, ended, Set.of(), Map.of(), Map.of(), Map.of());
  }

  /** Returns a copy with another time and other server states. */
  RedisObservation with(Instant time, Map<String, Reading<RedisServerState>> others) {
    return new RedisObservation(
        time,
        others,
        ended,
        hung,
        sentinels,
        removedSentinels,
        announced,
        killable,
        sentinelTargets);
  }

  /**
   * The source's replication offset, or {@link Long#MAX_VALUE} if there is no source or a server
   * did not answer.
   */
  static long sourceOffset(Collection<Reading<RedisServerState>> readings) {
    return readings.stream().allMatch(Reading::known)
        ? readings.stream()
            .flatMap(reading -> reading.value().stream())
            .filter(RedisServerState::isMaster)
            .mapToLong(state -> state.replication().offset())
            .max()
            .orElse(Long.MAX_VALUE)
        : Long.MAX_VALUE;
  }
}
