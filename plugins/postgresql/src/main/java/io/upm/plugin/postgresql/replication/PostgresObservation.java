package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.engine.StoppedPrimary;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The observed state of all servers.
 *
 * @param managed the servers that have an agent
 * @param interruptedRewinds the servers that can't start because their rewind was interrupted
 * @param refusals the errors of the servers that responded with one
 * @param trust which servers can verify each other
 * @param archivedTimeline the highest timeline in the WAL archive; empty while it is being read
 * @param armed the primaries that have prepared their shutdown
 * @param longWrites the oldest one on each primary that is not the preferred one
 * @param stoppedPrimaries the servers whose start is held until they are given a role
 */
record PostgresObservation(
    Instant at,
    Map<String, Reading<PostgresState>> servers,
    Set<String> managed,
    Set<String> interruptedRewinds,
    Map<String, LoginRefusal> refusals,
    ReplicationTrust trust,
    OptionalInt archivedTimeline,
    Set<String> armed,
    Map<String, LongWrite> longWrites,
    Map<String, StoppedPrimary> stoppedPrimaries,
    UnreplicatedDataGuard.Observed unreplicated) {

  /** Creates an observation of servers that don't verify each other. */
  PostgresObservation(
      Instant at,
      Map<String, Reading<PostgresState>> servers,
      Set<String> managed,
      Set<String> interruptedRewinds,
      Map<String, LoginRefusal> refusals) {
    this(
        at,
        servers,
        managed,
        interruptedRewinds,
        refusals,
        ReplicationTrust.NONE,
        OptionalInt.of(0),
        /* armed= */ Set.of(),
        /* longWrites= */ Map.of(),
        /* stoppedPrimaries= */ Map.of(),
        UnreplicatedDataGuard.Observed.NOTHING);
  }
}
