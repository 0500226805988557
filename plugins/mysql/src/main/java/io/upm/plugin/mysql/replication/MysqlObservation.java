package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The observed state of all servers.
 *
 * @param at the time of the observation
 * @param servers the readings by name; each has a state, or the reason why it is unknown
 * @param evidence what is known from beyond a single server's state
 * @param heldAtStart the run ids of killed sources whose agents are holding their start, by name
 * @param commitWaits the commits that wait for replicas, by server name
 * @param trust which servers can verify each other
 * @param switchoverObstacle what a switchover to the preferred source has to wait for
 * @param switchoverFailures the steps of switchovers that have kept failing
 * @param converted the units whose data are too new for their version
 */
public record MysqlObservation(
    Instant at,
    Map<String, Reading<MysqlServerState>> servers,
    Evidence evidence,
    Map<String, String> heldAtStart,
    Map<String, CommitWait> commitWaits,
    ReplicationTrust trust,
    Optional<Obstacle> switchoverObstacle,
    List<StepFailure> switchoverFailures,
    List<ConvertedUnit> converted) {
  /**
   * Describes the commits that wait for replicas on one server.
   *
   * @param isLong whether one of them has waited for several seconds
   */
  public record CommitWait(GtidSet pending, boolean isLong) {
    static final CommitWait NONE = new CommitWait(GtidSet.EMPTY, /* isLong= */ false);
  }

  /**
   * What delays a switchover.
   *
   * @param writeAge the age of a write, which is awaited only for a limited time; empty for any
   *     other obstacle
   */
  public record Obstacle(WaitFor end, Optional<Duration> writeAge) {}

  /** The last failure of a step. */
  public record StepFailure(Instant at, String message) {}

  /**
   * Evidence from Kubernetes, from agents, or from comparing servers.
   *
   * @param managed servers with a Unit, which always start read-only and with replication stopped
   * @param processEnded servers whose host refuses connections, which shows that their process has
   *     ended
   * @param podDeleted servers whose Pod is deleted; they get no traffic but may still be running
   * @param agentConnected servers whose agent is connected and will restart them
   * @param caughtUp replicas that had received everything that the writable server had executed
   *     when it was read
   * @param errantFlushes errant FLUSH transactions of replicas, which are removed from all states
   * @param events the scheduled events that agents report, by server name
   */
  public record Evidence(
      Set<String> managed,
      Set<String> processEnded,
      Set<String> podDeleted,
      Set<String> agentConnected,
      Set<String> caughtUp,
      GtidSet errantFlushes,
      Map<String, ReportedEvents> events) {
    public Evidence {
      managed = Set.copyOf(managed);
      processEnded = Set.copyOf(processEnded);
      podDeleted = Set.copyOf(podDeleted);
      agentConnected = Set.copyOf(agentConnected);
      caughtUp = Set.copyOf(caughtUp);
      events = Map.copyOf(events);
    }
  }

  public MysqlObservation {
    servers = Map.copyOf(servers);
    switchoverFailures = List.copyOf(switchoverFailures);
    converted = List.copyOf(converted);
    heldAtStart = Map.copyOf(heldAtStart);
    commitWaits = Map.copyOf(commitWaits);
  }

  /** Creates an observation of servers that don't verify each other. */
  public MysqlObservation(
      Instant at,
      Map<String, Reading<MysqlServerState>> servers,
      Evidence evidence,
      Map<String, String> heldAtStart,
      Map<String, CommitWait> commitWaits) {
    this(
        at,
        servers,
        evidence,
        heldAtStart,
        commitWaits,
        ReplicationTrust.NONE,
        Optional.empty(),
        List.of(),
        List.of());
  }

  /** Creates an observation in which no commit waits. */
  public MysqlObservation(
      Instant at,
      Map<String, Reading<MysqlServerState>> servers,
      Evidence evidence,
      Map<String, String> heldAtStart) {
    this(at, servers, evidence, heldAtStart, Map.of());
  }

  /** Creates an observation in which no start is held. */
  public MysqlObservation(
      Instant at, Map<String, Reading<MysqlServerState>> servers, Evidence evidence) {
    this(at, servers, evidence, Map.of());
  }

  CommitWait commitWaitOn(String server) {
    return commitWaits.getOrDefault(server, CommitWait.NONE);
  }
}
