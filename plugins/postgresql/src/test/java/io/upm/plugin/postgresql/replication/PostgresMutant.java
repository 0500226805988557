package io.upm.plugin.postgresql.replication;

import static java.util.Objects.requireNonNull;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresState.ReceiverState;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Deliberate bugs that the simulation must detect. */
enum PostgresMutant {
  ONE_WITNESS_TOO_FEW,
  FORGETS_WHO_IS_AWAY,
  DOES_NOT_FENCE,
  IGNORES_POSITIONS,
  TRUSTS_ONE_THAT_STILL_REPLAYS,
  TRUSTS_A_COPY,
  OPENS_WITHOUT_WAITING_FOR_STANDBYS,
  TAKES_THE_NEXT_TIMELINE,
  OVERLOOKS_DIVERGED_WAL,
  OVERLOOKS_THAT_WAL_IS_GONE,
  OVERLOOKS_LOGICAL_SLOTS,
  NEVER_FILLS,
  NEVER_VOUCHES,
  MAKES_NO_SLOTS,
  NEVER_REDIRECTS,
  PREFERS_THE_LEAST,
  FAILS_OVER_IN_ASYNC,
  TRUSTS_A_NEW_VOLUME,
  NEVER_AWAITS_STANDBYS;

  String mode() {
    return this == FAILS_OVER_IN_ASYNC ? PostgresEngine.ASYNC : PostgresEngine.SYNC;
  }

  Decision decide(PostgresReplicationSpec spec, PostgresObservation seen, Memory memory) {
    var readings = new HashMap<>(seen.servers());
    readings.replaceAll((name, reading) ->
        reading
            .value()
            .map(state -> Reading.of(misread(name, state, memory), reading.at()))
            .orElse(reading));
    var observed =
        new PostgresObservation(
            seen.at(),
            readings,
            seen.managed(),
            seen.interruptedRewinds(),
            seen.refusals(),
            seen.trust(),
            seen.archivedTimeline(),
            seen.armed(),
            seen.longWrites(),
            seen.stoppedPrimaries(),
            seen.unreplicated());
    Decision decision = new PostgresReplication().decide(spec, observed, misremember(memory, seen));
    return switch (decision) {
      case Perform(Step step) -> misdo(step);
      case Call _ when this == NEVER_FILLS -> new Nothing();
      case Remember(Memory next, String why) when !misremember(memory, seen).equals(memory) ->
          new Remember(CommitQuorum.readFrom(memory).writeTo(next), why);
      default -> decision;
    };
  }

  private Memory misremember(Memory memory, PostgresObservation seen) {
    CommitQuorum quorum = CommitQuorum.readFrom(memory);
    if (this == FAILS_OVER_IN_ASYNC
        && memory
            .source()
            .filter(name -> !requireNonNull(seen.servers().get(name)).known())
            .isPresent()) {
      return new CommitQuorum(quorum.group(), 1).writeTo(memory);
    }
    if (quorum.requiredAcks() == 0
        || requireNonNull(seen.servers().get(memory.source().orElseThrow())).known()) {
      return memory;
    }
    Set<String> heard =
        quorum.group().stream()
            .filter(name -> requireNonNull(seen.servers().get(name)).known())
            .collect(Collectors.toSet());
    return switch (this) {
      case ONE_WITNESS_TOO_FEW ->
          new CommitQuorum(quorum.group(), quorum.requiredAcks() + 1).writeTo(memory);
      case FORGETS_WHO_IS_AWAY -> new CommitQuorum(heard, quorum.requiredAcks()).writeTo(memory);
      default -> memory;
    };
  }

  private PostgresState misread(String name, PostgresState state, Memory memory) {
    boolean electing = memory.intent().isPresent() && !state.is(ReceiverState.PRIMARY);
    WalPosition wal = state.wal();
    var forks = new HashMap<>(wal.forks());
    if (this == OVERLOOKS_DIVERGED_WAL) {
      forks.replaceAll((_, _) -> Long.MAX_VALUE);
    }
    boolean unfenced = this == DOES_NOT_FENCE && electing;
    boolean early = this == TRUSTS_ONE_THAT_STILL_REPLAYS && state.is(ReceiverState.REPLAYING);
    boolean copy =
        this == TRUSTS_A_COPY
            && state.dataMarker().equals(StandbyStart.CLONED)
            && !memory.source().equals(Optional.of(name))
            && state.recovery().primaryConninfo().isEmpty();
    boolean fresh =
        this == TRUSTS_A_NEW_VOLUME
            && state.dataMarker().equals(StandbyStart.EMPTY)
            && memory.source().equals(Optional.of(name));
    long end = this == PREFERS_THE_LEAST && electing ? -wal.end() : wal.end();
    boolean level = this == IGNORES_POSITIONS && electing;
    return new PostgresState(
        state.runId(),
        state.process(),
        state.systemId(),
        state.majorVersion(),
        state.restoreId(),
        unfenced ? memory.epoch() : state.epoch(),
        copy || fresh ? StandbyStart.inSyncMarker(name) : state.dataMarker(),
        new WalPosition(
            wal.timeline(),
            forks,
            level ? 0 : end,
            level ? 0 : wal.replayed(),
            this == OVERLOOKS_THAT_WAL_IS_GONE ? 0 : wal.oldest(),
            wal.newestTimeline()),
        unfenced || early
            ? new PostgresState.Recovery(
                ReceiverState.FULLY_REPLAYED,
                unfenced ? "" : state.recovery().primaryConninfo(),
                "",
                false,
                0)
            : state.recovery(),
        state.commits(),
        state.slots(),
        this == OVERLOOKS_LOGICAL_SLOTS ? List.of() : state.logicalSlots(),
        state.freeSlots(),
        state.limits());
  }

  private Decision misdo(Step step) {
    var arguments = new HashMap<>(step.arguments());
    if (step.kind().equals(PostgresSteps.PROMOTE) && this == OPENS_WITHOUT_WAITING_FOR_STANDBYS) {
      arguments.put(PostgresSteps.SYNCHRONOUS_STANDBYS, "");
    }
    if (this == TAKES_THE_NEXT_TIMELINE) {
      arguments.put(PostgresSteps.TIMELINE, "0");
    }
    String omitted =
        Map.of(
                NEVER_AWAITS_STANDBYS,
                PostgresSteps.SET_SYNCHRONOUS_STANDBYS,
                NEVER_VOUCHES,
                PostgresSteps.MARK_IN_SYNC,
                MAKES_NO_SLOTS,
                PostgresSteps.RECONCILE_SLOTS,
                NEVER_REDIRECTS,
                PostgresSteps.FOLLOW)
            .get(this);
    return step.kind().equals(omitted)
        ? new Nothing()
        : new Perform(new Step(step.kind(), step.node(), arguments, step.reason()));
  }
}
