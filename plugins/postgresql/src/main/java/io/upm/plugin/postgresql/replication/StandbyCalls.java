package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.postgresql.replication.PostgresSight.Seen;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides which agent calls the standbys need: re-clones and restarts. Pure.
 *
 * <p>A decision doesn't learn that a call has failed, and the runtime doesn't retry calls. So
 * pending calls are issued in rotation, and a re-clone that is still needed is requested again with
 * exponential backoff.
 */
final class StandbyCalls {

  /** Prefix of the facts that record since when a standby has needed a re-clone. */
  static final String SINCE = "fillingSince";

  /** Longer than the runtime's interval between two reconciliations of an unhealthy set. */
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
    Memory noted = noteWhoNeedsData(calls);
    if (!noted.equals(memory)) {
      return Optional.of(
          new Remember(
              noted, calls.isEmpty() ? "a standby has been cloned" : "a standby must be cloned"));
    }
    // Restart one standby at a time, because commits may be waiting for the others.
    care.standbys().flatMap(one -> restart(one).stream()).findFirst().ifPresent(calls::add);
    return calls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            calls.get(Math.floorMod(sight.at().getEpochSecond() / TURN_SECONDS, calls.size())));
  }

  static String sinceFact(String server) {
    return SINCE + "." + server;
  }

  /**
   * A failed clone restarts the server, so a re-clone stays pending until the standby is streaming.
   */
  private Memory noteWhoNeedsData(List<Call> refills) {
    List<String> unsettled =
        sight.members().stream()
            .filter(Participant::belongs)
            .map(Participant::name)
            .filter(name -> sight.known(name).filter(this::isSettled).isEmpty())
            .map(StandbyCalls::sinceFact)
            .toList();
    var facts = new HashMap<>(sight.memory().facts());
    facts.keySet().removeIf(fact -> fact.startsWith(SINCE) && !unsettled.contains(fact));
    refills.forEach(call -> facts.putIfAbsent(sinceFact(call.node()), sight.at().toString()));
    return sight.memory().withFacts(facts);
  }

  private boolean isSettled(Seen server) {
    return server.equals(primary)
        || (care.flaw(server).isEmpty() && sight.streams(server, primary));
  }

  private List<Call> refills() {
    var calls = new ArrayList<Call>();
    for (Seen server : care.standbys().toList()) {
      care.flaw(server)
          .filter(flaw -> care.isMended(server, flaw))
          .map(flaw -> refill(server.name(), dataHash(server), flaw.former, flaw.words))
          .ifPresent(calls::add);
    }
    sight.unknown().stream()
        .filter(sight.seen().torn()::contains)
        .map(name -> refill(name, 0, CloneStandby.Former.KEEP, "its rewind was interrupted"))
        .forEach(calls::add);
    return calls;
  }

  /** Changes with a new volume or a new clone, but not with a restart. */
  private static int dataHash(Seen server) {
    return Objects.hash(server.state().system(), server.wal().oldest());
  }

  /**
   * Builds the call for the current attempt.
   *
   * @param data is part of the call's id, so that a server that loses its new data is re-cloned at
   *     once
   */
  private Call refill(String server, int data, CloneStandby.Former former, String reason) {
    Instant since = sight.memory().fact(sinceFact(server)).map(Instant::parse).orElse(sight.at());
    long minutes = Math.max(0, Duration.between(since, sight.at()).toMinutes());
    int attempt = Long.SIZE - Long.numberOfLeadingZeros(minutes);
    String occasion = "%x-%x-%d".formatted(since.getEpochSecond(), data, attempt);
    return sight.steps().refill(server, occasion, primary, former, reason);
  }

  private Optional<Call> restart(Seen server) {
    if (!sight.isManaged(server) || care.flaw(server).isPresent()) {
      return Optional.empty();
    }
    if (care.isAstray(server)) {
      // Restart only once per timeline, because something else may keep it from streaming.
      return Optional.of(
          new Call(
              server.name(),
              RestartAsStandby.NAME,
              Map.of(),
              "timeline-" + primary.wal().timeline(),
              "the standby may be waiting for an abandoned timeline"));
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
            sight.steps().restart(server, false, "the standby must apply the primary's settings"))
        : Optional.empty();
  }
}
