package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.event.SeenEvents;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * What was learned from all servers.
 *
 * @param at when
 * @param servers by name; each is known, or unknown for a reason
 * @param signs what else showed
 * @param killed sources that were killed, and whose agents keep them from starting until they are
 *     told what they are to be; by name, with which of their lives that ended
 */
public record MysqlObservation(
    Instant at,
    Map<String, Reading<MysqlServerState>> servers,
    Signs signs,
    Map<String, String> killed) {
  /**
   * What shows in more than one server's answer, or in the lack of one.
   *
   * @param managed servers with a Unit: they start as UPM configures them, so neither writable nor
   *     replicating
   * @param gone servers whose host refuses connections, so that their process has ended
   * @param withdrawn servers that clients are not led to, as their Pod is gone; they may still run
   * @param attended servers whose agent is heard, and starts them again when they end
   * @param current servers that, once the writable one had been read, had received everything that
   *     it had executed by then
   * @param flushed transactions of replicas' own that only flushed something; none of the states
   *     has them
   * @param events what agents tell of scheduled events, by the names of their servers
   */
  public record Signs(
      Set<String> managed,
      Set<String> gone,
      Set<String> withdrawn,
      Set<String> attended,
      Set<String> current,
      GtidSet flushed,
      Map<String, SeenEvents> events) {
    public Signs {
      managed = Set.copyOf(managed);
      gone = Set.copyOf(gone);
      withdrawn = Set.copyOf(withdrawn);
      attended = Set.copyOf(attended);
      current = Set.copyOf(current);
      events = Map.copyOf(events);
    }
  }

  public MysqlObservation {
    servers = Map.copyOf(servers);
    killed = Map.copyOf(killed);
  }

  /** Where no source was killed. */
  public MysqlObservation(Instant at, Map<String, Reading<MysqlServerState>> servers, Signs signs) {
    this(at, servers, signs, Map.of());
  }
}
