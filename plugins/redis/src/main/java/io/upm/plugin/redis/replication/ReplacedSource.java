package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Optional;

/**
 * Ends a source that still hangs after a failover has replaced it. Its clients would otherwise wait
 * on their open connections. Has no side effects.
 *
 * <p>It is killed only while another server is writable and has an in-sync replica, so it has the
 * only copy of nothing that would survive its return. Its agent restarts it read-only.
 */
public record ReplacedSource(RedisSituation situation) {
  /** Key of the fact with a source that was replaced, and has been unreachable since. */
  private static final String SERVER = "replaced";

  /** Returns the state to persist when another server is recorded as the source. */
  Memory afterPromotion(Memory memory) {
    return situation
        .memory()
        .source()
        .filter(this::mayHang)
        .map(name -> memory.with(SERVER, name))
        .orElse(memory);
  }

  /** Returns the next decision, given the writable source. */
  public Optional<Decision> next(ReachableServer source) {
    Optional<String> replaced = situation.memory().fact(SERVER);
    if (replaced.isPresent() && !mayHang(replaced.get())) {
      return Optional.of(
          new Decision.Remember(
              situation.memory().without(SERVER),
              "the old source %s keeps no clients waiting".formatted(replaced.get())));
    }
    return replaced
        .filter(situation.observation().killable()::contains)
        .filter(
            _ -> situation.connectedReplicas(source).stream().anyMatch(situation.facts()::isInSync))
        .map(name ->
            new Decision.Perform(
                RedisSteps.killServer(
                    name,
                    "%s hangs and was replaced by %s, so its clients must be disconnected"
                        .formatted(name, source.name()))));
  }

  private boolean mayHang(String name) {
    return situation.member(name).isPresent()
        && situation.known(name).isEmpty()
        && !situation.observation().ended().contains(name);
  }
}
