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
 * @param left whether some are disabled only because they arrived by replication
 * @param idle the {@link EventNames} of all disabled events
 */
public record SeenEvents(String server, boolean left, String idle) {
  private static final String EVENTS = "events";
  private static final String IDLE = "idleEvents";

  private static final String OWN = "own";
  private static final String LEFT = "leftByReplication";

  /** Returns the reports of the connected agents, by server name. */
  public static Map<String, SeenEvents> of(Nodes nodes) {
    var all = new HashMap<String, SeenEvents>();
    nodes
        .all()
        .forEach(node ->
            node.health().flatMap(SeenEvents::in).ifPresent(seen -> all.put(node.name(), seen)));
    return all;
  }

  private static Optional<SeenEvents> in(Health health) {
    Map<String, String> facts = health.facts();
    return Optional.ofNullable(facts.get(EVENTS))
        .map(what ->
            new SeenEvents(
                facts.getOrDefault(MysqlHealthFacts.SERVER_UUID, ""),
                what.equals(LEFT),
                facts.getOrDefault(IDLE, "")));
  }

  /** Encodes a report as health facts. */
  static Map<String, String> facts(boolean left, String idle) {
    var facts = new TreeMap<String, String>();
    facts.put(EVENTS, left ? LEFT : OWN);
    if (!idle.isEmpty()) {
      facts.put(IDLE, idle);
    }
    return facts;
  }

  static boolean areLeft(Map<String, String> facts) {
    return LEFT.equals(facts.get(EVENTS));
  }
}
