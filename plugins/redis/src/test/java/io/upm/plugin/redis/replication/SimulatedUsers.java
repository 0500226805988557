package io.upm.plugin.redis.replication;

import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.util.Set;

/**
 * Whom one server lets in, and what it logs in with at its source, when a user for replicas is
 * added to the Secret of all. Each agent learns of it at a moment of its own.
 */
final class SimulatedUsers {
  private static final Duration LATEST = Duration.ofSeconds(3);

  private final World world;
  private final boolean late;
  private boolean wanted;
  private boolean used;
  private boolean letIn;

  SimulatedUsers(World world, Set<AgentMutant> ways) {
    this.world = world;
    this.late = ways.contains(AgentMutant.LETS_NEW_USERS_IN_LATER);
  }

  /** The Secret gets one. */
  void add() {
    wanted = true;
    world.after(
        world.chance().between(Duration.ZERO, LATEST),
        () -> {
          used = true;
          letIn |= !late;
        });
  }

  /** It is started with the users of the Secret. */
  void start() {
    used = wanted;
    letIn = wanted;
  }

  boolean letIn(SimulatedUsers replica) {
    return letIn || !replica.used;
  }
}
