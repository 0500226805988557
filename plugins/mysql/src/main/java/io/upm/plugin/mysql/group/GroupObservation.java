package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.plugin.mysql.replication.ConvertedUnit;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The observed state of all members.
 *
 * @param at the time of the observation
 * @param members the readings by name; each has a state, or the reason why it is unknown
 * @param events the scheduled events that agents report, by server name
 * @param converted the units whose data are too new for their version
 */
public record GroupObservation(
    Instant at,
    Map<String, Reading<GroupMemberState>> members,
    Map<String, ReportedEvents> events,
    List<ConvertedUnit> converted) {
  public GroupObservation {
    members = Map.copyOf(members);
    events = Map.copyOf(events);
    converted = List.copyOf(converted);
  }
}
