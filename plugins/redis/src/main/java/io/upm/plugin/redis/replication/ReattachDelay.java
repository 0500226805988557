package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Delays reattaching a replica that writers were routed to in a failover, but that was not
 * promoted. Reattaching disconnects its clients, so this waits until they would no longer reconnect
 * to it. Has no side effects.
 */
record ReattachDelay(RedisSituation situation) {
  /** Key of the fact with the replica that clients were routed to, and that was not promoted. */
  private static final String SERVER = "misled";

  /** Key of the fact with the end of the delay. */
  private static final String UNTIL = "misledUntil";

  /** kube-proxy may wait a second between two updates. */
  private static final Duration REROUTE_TIME = Duration.ofSeconds(2);

  /** Returns the state to persist when a failover ends with the given server as the source. */
  Memory afterFailover(String source) {
    return situation
        .memory()
        .intent()
        .map(intent -> intent.notes().get(Intent.SUCCESSOR))
        .filter(name -> !name.equals(source))
        .map(name -> Map.of(SERVER, name, UNTIL, situation.at().plus(REROUTE_TIME).toString()))
        .map(situation.memory()::with)
        .orElse(situation.memory());
  }

  boolean delays(ReachableServer server) {
    return delayEnd().isPresent()
        && situation.memory().fact(SERVER).equals(Optional.of(server.name()));
  }

  /** Waits for the delay to end, and then clears it. */
  Optional<Decision> next() {
    return situation
        .memory()
        .fact(SERVER)
        .map(name ->
            delayEnd()
                .<Decision>map(until ->
                    new Decision.WaitFor(
                        "writers are no longer routed to %s".formatted(name),
                        until,
                        "no action is needed"))
                .orElseGet(() ->
                    new Decision.Remember(
                        situation.memory().without(SERVER, UNTIL),
                        "writers are no longer routed to " + name)));
  }

  /** The end of a running delay. Setting the clock back doesn't extend it. */
  private Optional<Instant> delayEnd() {
    return situation
        .memory()
        .fact(UNTIL)
        .map(Instant::parse)
        .filter(until ->
            situation.at().isBefore(until) && !until.isAfter(situation.at().plus(REROUTE_TIME)));
  }
}
