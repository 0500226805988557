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
 * Keeps the {@link WriteHold} of a server that writers were routed to, but that is not the source:
 * the old source of a switchover, or a failover's successor that was not promoted. Has no side
 * effects.
 *
 * <p>Its clients are disconnected, and reconnect through the Service. Each time that one comes
 * back, the Service hasn't changed everywhere, and the delay is extended. Afterwards the server is
 * reattached, and rejects writes.
 */
public record ReattachDelay(RedisSituation situation) {
  /** Key of the fact with the name of that server. */
  private static final String SERVER = "misled";

  /** Key of the fact with the end of the delay. */
  private static final String UNTIL = "misledUntil";

  /** Key of the fact with the time after which the delay is no longer extended. */
  private static final String DEADLINE = "misledDeadline";

  /** kube-proxy may wait a second between two updates. */
  private static final Duration REROUTE_TIME = Duration.ofSeconds(2);

  /** A client that connects to the Pod itself never stops coming back. */
  private static final Duration LONGEST_REROUTE_TIME = Duration.ofSeconds(15);

  private static final Duration RECHECK_INTERVAL = Duration.ofMillis(250);

  /** Returns the state to persist when a failover or switchover ends with this source. */
  Memory afterOperation(Memory memory, String source) {
    return memory
        .intent()
        .map(intent ->
            intent
                .notes()
                .get(
                    intent.kind().equals(RedisSwitchover.KIND)
                        ? RedisSwitchover.FROM
                        : Intent.SUCCESSOR))
        .filter(name -> !name.equals(source))
        .map(name ->
            Map.of(SERVER, name, UNTIL, after(REROUTE_TIME), DEADLINE, after(LONGEST_REROUTE_TIME)))
        .map(memory::with)
        .orElse(memory);
  }

  private String after(Duration duration) {
    return situation.at().plus(duration).toString();
  }

  /** Whether the server must stay as it is. An expired delay may still be extended. */
  public boolean delays(ReachableServer server) {
    return server.state().hold().active()
        && situation.memory().fact(SERVER).equals(Optional.of(server.name()))
        && (delayEnd().isPresent() || mayExtendFor(server));
  }

  private boolean mayExtendFor(ReachableServer server) {
    return server.state().hold().waitingClients() > 0
        && pending(DEADLINE, LONGEST_REROUTE_TIME).isPresent();
  }

  /** Disconnects the clients that wait on the server. Call it only while the source is writable. */
  public Optional<Decision> redirectClients() {
    return situation
        .first(server -> delays(server) && server.state().hold().waitingClients() > 0)
        .map(server -> {
          Instant soon = situation.at().plus(REROUTE_TIME.dividedBy(2));
          String reason = "clients are still routed to " + server.name();
          return mayExtendFor(server) && delayEnd().filter(soon::isBefore).isEmpty()
              ? new Decision.Remember(situation.memory().with(UNTIL, after(REROUTE_TIME)), reason)
              : new Decision.Perform(RedisSteps.redirectClients(server, reason));
        });
  }

  /** Waits for the delay to end, and then clears it. */
  public Optional<Decision> next() {
    return situation
        .memory()
        .fact(SERVER)
        .map(name ->
            delayEnd()
                .filter(_ -> situation.any(this::delays))
                .<Decision>map(_ ->
                    new Decision.WaitFor(
                        "writers are no longer routed to %s".formatted(name),
                        situation.at().plus(RECHECK_INTERVAL),
                        "no action is needed"))
                .orElseGet(() ->
                    new Decision.Remember(
                        situation.memory().without(SERVER, UNTIL, DEADLINE),
                        "writers are no longer routed to " + name)));
  }

  private Optional<Instant> delayEnd() {
    return pending(UNTIL, REROUTE_TIME);
  }

  /** Returns a recorded time that is still ahead. Setting the clock back doesn't prolong a wait. */
  private Optional<Instant> pending(String key, Duration longest) {
    return situation
        .memory()
        .fact(key)
        .map(Instant::parse)
        .filter(until ->
            situation.at().isBefore(until) && !until.isAfter(situation.at().plus(longest)));
  }
}
