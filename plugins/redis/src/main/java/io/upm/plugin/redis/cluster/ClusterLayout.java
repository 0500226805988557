package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Outside;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Assigns a UnitSet's Units to shards. The first three Units form three shards, and the next three
 * add a replica to each. Every further pair is another shard, and a leftover Unit is a second
 * replica of the first shard. So scaling keeps the existing shards. Has no side effects.
 */
public final class ClusterLayout {
  /** Fewer masters can't form a majority for a failover. */
  static final int MIN_SHARDS = 3;

  private ClusterLayout() {}

  /**
   * Returns the members of each shard.
   *
   * @param outside the Units' external addresses
   */
  static Map<String, List<Member>> of(List<Endpoint> units, Map<String, Outside> outside) {
    var shards = new TreeMap<String, List<Member>>();
    for (int index = 0; index < units.size(); index++) {
      Endpoint unit = units.get(index);
      shards
          .computeIfAbsent("shard-" + shard(index, units.size()), name -> new ArrayList<>())
          .add(member(unit, Optional.ofNullable(outside.get(unit.name()))));
    }
    return shards;
  }

  /** The external ports differ from the server's own only if there is a relay. */
  private static Member member(Endpoint unit, Optional<Outside> outside) {
    Optional<Outside> renumbered = outside.filter(address -> address.relay().isPresent());
    return new Member(
        unit.name(),
        unit.host(),
        unit.port(),
        outside.map(Outside::host),
        renumbered.map(address -> address.ports().get(RedisEngine.REDIS.name())),
        renumbered.map(address -> address.ports().get(RedisEngine.TLS.name())),
        renumbered.flatMap(Outside::relay));
  }

  /** Returns the ordinals of the other Units in a Unit's shard. */
  public static Set<Integer> shardPeers(int unit, int units) {
    int own = shard(unit, units);
    return IntStream.range(0, units)
        .filter(other -> other != unit && shard(other, units) == own)
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns the ordinal of each shard's first Unit. */
  public static List<Integer> firstUnits(int units) {
    return IntStream.range(0, units)
        .filter(unit -> shardPeers(unit, units).stream().allMatch(peer -> peer > unit))
        .boxed()
        .toList();
  }

  /** Returns the fewest Units that form so many shards. */
  public static int minimumUnits(int shards) {
    return shards <= MIN_SHARDS ? MIN_SHARDS : 2 * shards;
  }

  private static int shard(int index, int units) {
    int first = 2 * MIN_SHARDS;
    if (index < first) {
      return index % MIN_SHARDS;
    }
    boolean single = index == units - 1 && index % 2 == 0;
    return single ? 0 : MIN_SHARDS + (index - first) / 2;
  }
}
