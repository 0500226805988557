package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;

/**
 * The observed state of all members.
 *
 * @param at the time of the observation
 * @param members the readings by name; each has a state, or the reason why it is unknown
 * @param events the scheduled events that agents report, by server name
 */
public record GroupObservation(
    Instant at,
    Map<String, Reading<GroupMemberState>> members,
    Map<String, ReportedEvents> events) {
  public GroupObservation {
    members = Map.copyOf(members);
    events = Map.copyOf(events);
  }
}
