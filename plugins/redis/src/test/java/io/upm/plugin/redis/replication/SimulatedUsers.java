package io.upm.plugin.redis.replication;

import io.upm.testkit.simulation.World;
import java.time.Duration;
import java.util.Set;

/**
 * Simulates adding a replication user to the shared Secret: whether one server accepts that user,
 * and whether it logs in to its source with it. Each agent sees the change at a different time.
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

  /** Adds the replication user to the Secret. */
  void add() {
    wanted = true;
    world.after(
        world.chance().between(Duration.ZERO, LATEST),
        () -> {
          used = true;
          letIn |= !late;
        });
  }

  /** A server starts with the users of the Secret. */
  void start() {
    used = wanted;
    letIn = wanted;
  }

  boolean letIn(SimulatedUsers replica) {
    return letIn || !replica.used;
  }
}
