package io.upm.plugin.redis.replication;

import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * What was learned from all servers.
 *
 * @param at when
 * @param servers by name; each is known, or unknown for a reason
 * @param ended names of servers whose process isn't there, as their agent says
 * @param hung names of servers whose process is there and answers nobody, its agent neither; and of
 *     a source that a replica misses, whose host takes no connection
 * @param sentinels what each Sentinel says, by the name of its unit or of the server beside it;
 *     none where UPM sets none up
 * @param dismissed what Sentinels say that were set up, and that the spec no longer names
 * @param announced what servers tell their source of where they are; not where Sentinels are beside
 *     them
 */
public record RedisObservation(
    Instant at,
    Map<String, Reading<RedisServerState>> servers,
    Set<String> ended,
    Set<String> hung,
    Map<String, Reading<SentinelState>> sentinels,
    Map<String, Reading<SentinelState>> dismissed,
    Map<String, Address> announced) {
  public RedisObservation {
    servers = Map.copyOf(servers);
    ended = Set.copyOf(ended);
    hung = Set.copyOf(hung);
    sentinels = Map.copyOf(sentinels);
    dismissed = Map.copyOf(dismissed);
    announced = Map.copyOf(announced);
  }

  /** Of servers without Sentinels. */
  public RedisObservation(
      Instant at, Map<String, Reading<RedisServerState>> servers, Set<String> ended) {
    this(at, servers, ended, Set.of(), Map.of(), Map.of(), Map.of());
  }

  /** The same at another time, with other servers. */
  RedisObservation with(Instant time, Map<String, Reading<RedisServerState>> others) {
    return new RedisObservation(time, others, ended, hung, sentinels, dismissed, announced);
  }

  /** How much the source has written; without limit when none was seen, or not everybody. */
  static long writtenBy(Collection<Reading<RedisServerState>> readings) {
    return readings.stream().allMatch(Reading::known)
        ? readings.stream()
            .flatMap(reading -> reading.value().stream())
            .filter(RedisServerState::isMaster)
            .mapToLong(state -> state.history().offset())
            .max()
            .orElse(Long.MAX_VALUE)
        : Long.MAX_VALUE;
  }
}
