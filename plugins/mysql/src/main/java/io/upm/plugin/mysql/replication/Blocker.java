package io.upm.plugin.mysql.replication;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import java.util.Optional;

/**
 * A problem that UPM can't fix by itself.
 *
 * @param problem one sentence that describes it
 * @param unblock what the user can do
 */
public record Blocker(String problem, String unblock) {
  /** Two names in the spec refer to the same server. */
  public static final Blocker DUPLICATE_UUID =
      new Blocker(
          "they have the same server_uuid",
          "correct the hosts in the spec, or, if one is a copy of the other, remove its auto.cnf"
              + " and restart it");

  /** Returns a blocker as a present {@link Optional}. */
  public static Optional<Blocker> present(String problem, String unblock) {
    return Optional.of(new Blocker(problem, unblock));
  }

  /** Returns a wait for the goal that this problem blocks. */
  public Decision toWait(String goal) {
    return WaitFor.forUser(goal + ". Currently " + problem, unblock);
  }
}
