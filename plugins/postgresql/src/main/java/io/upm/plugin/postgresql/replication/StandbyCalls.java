package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the standbys need of their agents. Pure.
 *
 * <p>A decision doesn't learn that a call has failed, and the runtime repeats none. So the calls
 * take turns, and a standby that still needs data asks for them anew, after pauses that double.
 */
final class StandbyCalls {

  /** Fact: since when some standby has needed data. */
  static final String SINCE = "fillingSince";

  /** Longer than the runtime's pause between two looks at a set that isn't well. */
  private static final long TURN_SECONDS = 10;

  private final StandbyCare care;
  private final PostgresSight sight;
  private final Seen primary;

  StandbyCalls(StandbyCare care) {
    this.care = care;
    this.sight = care.sight();
    this.primary = care.primary();
  }

  Optional<Decision> next() {
    Memory memory = sight.memory();
    List<Call> calls = refills();
    boolean noted = memory.fact(SINCE).isPresent();
    if (!calls.isEmpty() && !noted) {
      return Optional.of(
          new Remember(memory.with(SINCE, sight.at().toString()), "a standby needs data"));
    }
    // One that is being filled doesn't answer.
    if (calls.isEmpty() && noted && sight.unknown().isEmpty()) {
      return Optional.of(new Remember(memory.without(SINCE), "all standbys have data"));
    }
    // One at a time: commits may be waiting for the others.
    care.standbys().flatMap(one -> restart(one).stream()).findFirst().ifPresent(calls::add);
    return calls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            calls.get(Math.floorMod(sight.at().getEpochSecond() / TURN_SECONDS, calls.size())));
  }

  private List<Call> refills() {
    var calls = new ArrayList<Call>();
    for (Seen server : care.standbys().toList()) {
      care.flaw(server)
          .filter(flaw -> care.isMended(server, flaw))
          .map(flaw -> refill(server.name(), server, flaw.former, flaw.words))
          .ifPresent(calls::add);
    }
    sight.unknown().stream()
        .filter(sight.seen().torn()::contains)
        .map(name -> refill(name, primary, CloneStandby.Former.KEEP, "its rewind was interrupted"))
        .forEach(calls::add);
    return calls;
  }

  /**
   * @param living its life is in the purpose, so that one that needs data again gets them again
   */
  private Call refill(String server, Seen living, CloneStandby.Former former, String reason) {
    Instant since = sight.memory().fact(SINCE).map(Instant::parse).orElse(sight.at());
    long minutes = Math.max(0, Duration.between(since, sight.at()).toMinutes());
    int attempt = Long.SIZE - Long.numberOfLeadingZeros(minutes);
    return sight
        .steps()
        .refill(server, living.state().life() + "-" + attempt, primary, former, reason);
  }

  private Optional<Call> restart(Seen server) {
    if (!sight.isManaged(server) || care.flaw(server).isPresent()) {
      return Optional.empty();
    }
    if (care.isAstray(server)) {
      // Once for each timeline: it may be something else that keeps it from receiving.
      return Optional.of(
          new Call(
              server.name(),
              RestartAsStandby.NAME,
              Map.of(),
              "timeline-" + primary.wal().timeline(),
              "it may be waiting for a timeline that was lost"));
    }
    PostgresState.Capacity own = server.state().capacity();
    PostgresState.Capacity needed = primary.state().capacity();
    boolean paused =
        !server.state().intake().held().isEmpty() && needed.exceeds(own, needed.values().keySet());
    boolean spare =
        own.exceeds(needed, own.raised())
            && PostgresSight.lag(server, primary) == 0
            && sight.unknown().isEmpty()
            && care.standbys().allMatch(one -> sight.isCurrent(one, primary));
    return paused || spare
        ? Optional.of(
            sight.steps().restart(server, false, "it is to take the settings of the primary"))
        : Optional.empty();
  }
}
