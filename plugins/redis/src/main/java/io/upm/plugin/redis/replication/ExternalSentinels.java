package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;

/**
 * Records the source that external Sentinels chose, so that clients are routed to it. UPM changes
 * nothing on the servers.
 */
public final class ExternalSentinels {
  private ExternalSentinels() {}

  public static Decision decide(RedisSituation situation) {
    List<ReachableServer> masters = situation.where(server -> server.state().isMaster());
    // An old source that is back is also a master, until a Sentinel reconfigures it.
    List<ReachableServer> candidates =
        masters.stream()
            .filter(master ->
                masters.size() == 1
                    || situation.any(other -> situation.replicatesFrom(other, master.member())))
            .toList();
    if (candidates.size() != 1) {
      return situation.waitFor(
          "exactly one server is the source of the others",
          "check the Sentinels with SENTINEL MASTERS; if there are no Sentinels,"
              + " remove spec.sentinel");
    }
    ReachableServer source = candidates.getFirst();
    boolean recorded =
        situation.memory().source().filter(source.name()::equals).isPresent()
            && situation.facts().isSourceRun(source);
    return recorded
        ? new Decision.Nothing()
        : situation.recordAsSource(source, "%s is already the source".formatted(source.name()));
  }
}
