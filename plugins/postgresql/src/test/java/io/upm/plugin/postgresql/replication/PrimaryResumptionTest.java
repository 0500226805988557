package io.upm.plugin.postgresql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.engine.StoppedPrimary;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Standby;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Server a has shut down cleanly on timeline 2, and b is its synchronous standby. */
class PrimaryResumptionTest {
  private final ModelPostgres a = new ModelPostgres("a");
  private final ModelPostgres b = new ModelPostgres("b");
  private Map<String, StoppedPrimary> held = Map.of();
  private Optional<WalPosition> shutDownAt = Optional.empty();
  private boolean isStandbyUp;
  private Instant now = Instant.EPOCH;
  private Memory memory = Memory.EMPTY;

  @BeforeEach
  void stopThePrimary() {
    a.log.add(1);
    a.promote(2);
    b.copy(a);
    b.standing = StandbyStart.inSyncMarker("b");
    held = Map.of("a", new StoppedPrimary(a.system, 2, 500));
    var facts =
        Map.of(
            "system",
            a.system,
            "timeline",
            "2",
            "wish",
            "a",
            "acknowledgers",
            "a,b",
            "promise",
            "1");
    memory = new Memory(3, Optional.of("a"), Optional.empty(), facts);
  }

  /** Returns the first decision that is not a memory update. */
  private Decision decide() {
    var spec =
        new PostgresReplicationSpec(
            PostgresEngine.SYNC,
            new PostgresReplicationSpec.Users("s", "postgres", "replication"),
            Optional.empty(),
            new ListedServer("a", "a", 1),
            List.of(new Standby("b", "b", 1, false)),
            new PostgresReplicationSpec.Service("ClusterIP", 30),
            PostgresReplicationSpec.Failover.DEFAULT,
            Optional.empty());
    Reading<PostgresState> down = Reading.unknown(now, "refused");
    var seen =
        new PostgresObservation(
            now,
            Map.of("a", down, "b", isStandbyUp ? Reading.of(b.state(now), now) : down),
            Set.of("a", "b"),
            Set.of(),
            Map.of(),
            ReplicationTrust.NONE,
            OptionalInt.of(0),
            Set.of(),
            Map.of(),
            held,
            new UnreplicatedDataGuard.Observed(Map.of(), shutDownAt));
    Decision next = new PostgresReplication().decide(spec, seen, memory);
    if (next instanceof Remember remember) {
      memory = remember.memory();
      return decide();
    }
    return next;
  }

  private Optional<Instant> permit() {
    var call = (Call) decide();
    assertThat(call.action()).isEqualTo(ReleaseStart.NAME);
    return Optional.ofNullable(call.parameters().get("primaryUntil"))
        .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
  }

  private Intent intent() {
    return memory.intent().orElseThrow();
  }

  @Test
  void failsOverOnlyAfterThePermitHasExpired() {
    isStandbyUp = true;
    Instant until = permit().orElseThrow();
    assertThat(until).isBefore(intent().deadline());

    now = intent().deadline().minusSeconds(1);
    assertThat(permit()).contains(until);

    now = intent().deadline();
    assertThat(permit()).isEmpty();
    assertThat(intent().kind()).isEqualTo(PostgresFailover.FAILOVER);
  }

  @Test
  void permitsASlowStartAgainIfNoStandbyCanTakeOver() {
    assertThat(permit()).isPresent();

    now = intent().deadline();

    assertThat(permit().orElseThrow()).isAfter(now);
  }

  @Test
  void replacesAFailoverThatHasChosenNoServer() {
    Map<String, StoppedPrimary> later = held;
    held = Map.of();
    isStandbyUp = true;
    decide();
    assertThat(intent().kind()).isEqualTo(PostgresFailover.FAILOVER);

    held = later;

    assertThat(permit()).isPresent();
  }

  @Test
  void startsAReplacedPrimaryAsAStandby() {
    memory = memory.withSource("b");

    assertThat(permit()).isEmpty();
  }

  @Test
  void startsItAsAStandbyIfTheStatusIsLost() {
    memory = Memory.EMPTY;

    assertThat(permit()).isEmpty();
  }

  @Test
  void startsASnapshotOfAnEarlierTimelineAsAStandby() {
    memory = memory.with("timeline", "3");

    assertThat(permit()).isEmpty();
  }

  @Test
  void neverResumesTwiceFromOnePosition() {
    memory = memory.with("resumedAt", new StoppedPrimary(a.system, 2, 500).toString());

    assertThat(permit()).isEmpty();
  }

  @Test
  void waitsForAStoppedPrimaryWithUnloggedRowsUntilItsTimeout() {
    loseThePodWithUnloggedRows();
    shutDownAt = Optional.of(b.state(now).wal());

    assertThat(decide()).isInstanceOf(Decision.WaitFor.class);
    now = now.plus(UnreplicatedDataGuard.RESTART_TIMEOUT).minusSeconds(1);
    decide();
    assertThat(memory.intent()).isEmpty();

    now = now.plusSeconds(1);
    decide();
    assertThat(intent().kind()).isEqualTo(PostgresFailover.FAILOVER);
  }

  @Test
  void doesNotWaitForACrashedPrimaryWithUnloggedRows() {
    loseThePodWithUnloggedRows();

    decide();

    assertThat(intent().kind()).isEqualTo(PostgresFailover.FAILOVER);
  }

  private void loseThePodWithUnloggedRows() {
    held = Map.of();
    isStandbyUp = true;
    memory = memory.with(UnreplicatedDataGuard.DATA, "the rows of unlogged tables");
  }
}
