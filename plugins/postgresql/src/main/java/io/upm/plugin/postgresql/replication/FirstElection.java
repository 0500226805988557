package io.upm.plugin.postgresql.replication;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The persisted facts with which a standby of another cluster elects its first primary. Agents run
 * this, so it uses no topology type.
 */
public final class FirstElection {
  private FirstElection() {}

  /**
   * Returns the facts.
   *
   * @param highestTimeline the promotion starts the next one
   * @param quorum the units that commits may wait for from the start
   */
  public static Map<String, String> facts(
      String systemId, long highestTimeline, Set<String> quorum) {
    return Map.of(
        PostgresSituation.WAS_STANDBY,
        "true",
        PostgresSituation.SYSTEM_ID,
        systemId,
        PostgresSituation.TIMELINE,
        Long.toString(highestTimeline),
        CommitQuorum.GROUP_KEY,
        String.join(",", new TreeSet<>(quorum)));
  }
}
