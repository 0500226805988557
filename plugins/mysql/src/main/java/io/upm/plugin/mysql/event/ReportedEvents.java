package io.upm.plugin.mysql.event;

import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Nodes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the agent of a writable server reports about its events.
 *
 * @param server the server's {@code server_uuid}
 * @param disabledByReplication whether some are disabled only because they arrived by replication
 * @param disabled the {@link EventNames} of all disabled events
 */
public record ReportedEvents(String server, boolean disabledByReplication, String disabled) {
  private static final String EVENTS = "events";
  private static final String IDLE = "idleEvents";

  private static final String OWN = "own";
  private static final String LEFT = "leftByReplication";

  /** Returns the reports of the connected agents, by server name. */
  public static Map<String, ReportedEvents> of(Nodes nodes) {
    var all = new HashMap<String, ReportedEvents>();
    nodes
        .all()
        .forEach(node ->
            node.health()
                .flatMap(ReportedEvents::fromHealth)
                .ifPresent(reported -> all.put(node.name(), reported)));
    return all;
  }

  static Optional<ReportedEvents> fromHealth(Health health) {
    Map<String, String> facts = health.facts();
    return Optional.ofNullable(facts.get(EVENTS))
        .map(state ->
            new ReportedEvents(
                facts.getOrDefault(MysqlHealthFacts.SERVER_UUID, ""),
                state.equals(LEFT),
                facts.getOrDefault(IDLE, "")));
  }

  /** Encodes a report as health facts. */
  static Map<String, String> facts(boolean disabledByReplication, String disabled) {
    var facts = new TreeMap<String, String>();
    facts.put(EVENTS, disabledByReplication ? LEFT : OWN);
    if (!disabled.isEmpty()) {
      facts.put(IDLE, disabled);
    }
    return facts;
  }

  static boolean anyDisabledByReplication(Map<String, String> facts) {
    return LEFT.equals(facts.get(EVENTS));
  }
}
