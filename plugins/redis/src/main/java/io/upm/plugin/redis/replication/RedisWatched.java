package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.List;

/**
 * Records the source that external Sentinels chose, so that clients are routed to it. UPM changes
 * nothing on the servers.
 */
final class RedisWatched {
  private RedisWatched() {}

  static Decision decide(RedisSituation situation) {
    List<Known> masters = situation.where(server -> server.state().isMaster());
    // An old source that is back is also a master, until a Sentinel reconfigures it.
    List<Known> followed =
        masters.stream()
            .filter(master ->
                masters.size() == 1
                    || situation.any(other -> situation.follows(other, master.member())))
            .toList();
    if (followed.size() != 1) {
      return situation.waitFor(
          "exactly one server is the source of the others",
          "check the Sentinels with SENTINEL MASTERS; if there are no Sentinels,"
              + " remove spec.sentinel");
    }
    Known source = followed.getFirst();
    boolean known =
        situation.memory().source().filter(source.name()::equals).isPresent()
            && situation.facts().isRun(source);
    return known
        ? new Decision.Nothing()
        : situation.adopt(source, "%s is already the source".formatted(source.name()));
  }
}
