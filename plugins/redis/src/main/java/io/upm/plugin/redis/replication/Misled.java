package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A replica that writers were led to, and that hasn't taken over. Its clients are cut off when it
 * begins to follow, so that waits until none would come back to it. Pure.
 */
record Misled(RedisSituation situation) {
  private static final String SERVER = "misled";
  private static final String UNTIL = "misledUntil";

  /** kube-proxy may let a second pass between two changes. */
  private static final Duration REROUTED = Duration.ofSeconds(2);

  /** The memory for the end of a failover, after which that server is the source. */
  Memory after(String source) {
    return situation
        .memory()
        .intent()
        .map(intent -> intent.notes().get(Intent.SUCCESSOR))
        .filter(name -> !name.equals(source))
        .map(name -> Map.of(SERVER, name, UNTIL, situation.at().plus(REROUTED).toString()))
        .map(situation.memory()::with)
        .orElse(situation.memory());
  }

  boolean holds(Known server) {
    return until().isPresent()
        && situation.memory().fact(SERVER).equals(Optional.of(server.name()));
  }

  /** Waits that out, and forgets it then. */
  Optional<Decision> next() {
    return situation
        .memory()
        .fact(SERVER)
        .map(name ->
            until()
                .<Decision>map(until ->
                    new Decision.WaitFor(
                        "no writers are led to %s any more".formatted(name),
                        until,
                        "nothing needs to be done"))
                .orElseGet(() ->
                    new Decision.Remember(
                        situation.memory().without(SERVER, UNTIL),
                        "no writers are led to " + name)));
  }

  /** A clock that was set back doesn't make it longer. */
  private Optional<Instant> until() {
    return situation
        .memory()
        .fact(UNTIL)
        .map(Instant::parse)
        .filter(until ->
            situation.at().isBefore(until) && !until.isAfter(situation.at().plus(REROUTED)));
  }
}
