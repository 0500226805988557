package io.upm.runtime.topology.standby;

import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.spi.topology.Node;
import java.util.List;

/** What a unit's agent has reported about its part in a standby. */
public record StandbyNode(String name, StandbyReply reply) {
  /** Returns the units whose agents report health facts. */
  public static List<StandbyNode> fromFacts(List<Node> nodes) {
    return nodes.stream()
        .flatMap(node ->
            node
                .health()
                .map(health ->
                    new StandbyNode(node.name(), StandbyCodec.decodeFacts(health.facts())))
                .stream())
        .toList();
  }

  boolean is(Role role) {
    return reply.role() == role;
  }

  /** Whether it knows another set as the primary. */
  public boolean isSuperseded() {
    return is(Role.FOLLOWING) || is(Role.FENCED);
  }

  /** Whether it still follows the set that was the primary before its own. */
  public boolean hasMissedPromotion(StandbyMemory state) {
    return isSuperseded() && epoch() < state.epoch();
  }

  public long epoch() {
    return reply.epoch();
  }

  String peer() {
    return reply.peer();
  }
}
