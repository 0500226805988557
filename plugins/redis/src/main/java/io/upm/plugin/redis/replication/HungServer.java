package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.engine.RedisHealthFacts;
import io.upm.spi.topology.Node;

/** Recognizes a hung server by its agent's report. */
public final class HungServer {
  private HungServer() {}

  /** Whether the process is running but doesn't answer its agent. */
  static boolean isHung(Node node) {
    return node.health().filter(health -> !health.alive()).isPresent()
        && node.fact(RedisHealthFacts.LISTENING).filter("no"::equals).isEmpty();
  }

  /** Whether it hangs after it has been ready. A slow start is no reason to kill a server. */
  public static boolean canBeKilled(Node node) {
    return isHung(node) && node.process() == Node.ProcessPhase.RUNNING;
  }
}
