package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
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
 * Decides which agent calls the standbys need: re-clones and restarts. Has no side effects.
 *
 * <p>A decision doesn't learn that a call has failed, and the runtime doesn't retry calls. So
 * pending calls are issued in rotation, and a re-clone that is still needed is requested again with
 * exponential backoff.
 */
final class StandbyCalls {

  /** Prefix of the facts that record since when a standby has needed a re-clone. */
  static final String SINCE = "fillingSince";

  /** Longer than the runtime's interval between two reconciliations of an unhealthy set. */
  private static final long ROTATION_SECONDS = 10;

  private final StandbyMaintenance maintenance;
  private final PostgresSituation situation;
  private final ReachableServer primary;

  StandbyCalls(StandbyMaintenance maintenance) {
    this.maintenance = maintenance;
    this.situation = maintenance.situation();
    this.primary = maintenance.primary();
  }

  Optional<Decision> next() {
    Memory memory = situation.memory();
    List<Call> calls = reclones();
    Memory updated = recordPendingReclones(calls);
    if (!updated.equals(memory)) {
      return Optional.of(
          new Remember(
              updated, calls.isEmpty() ? "a standby has been cloned" : "a standby must be cloned"));
    }
    // Restart one standby at a time, because commits may be waiting for the others.
    maintenance
        .standbys()
        .flatMap(standby -> restartIfNecessary(standby).stream())
        .findFirst()
        .ifPresent(calls::add);
    return calls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            calls.get(
                Math.floorMod(situation.at().getEpochSecond() / ROTATION_SECONDS, calls.size())));
  }

  static String sinceFact(String server) {
    return SINCE + "." + server;
  }

  /**
   * A failed clone restarts the server, so a re-clone stays pending until the standby is streaming.
   */
  private Memory recordPendingReclones(List<Call> reclones) {
    List<String> unhealthy =
        situation.members().stream()
            .filter(Participant::belongs)
            .map(Participant::name)
            .filter(name -> situation.known(name).filter(this::isHealthy).isEmpty())
            .map(StandbyCalls::sinceFact)
            .toList();
    var facts = new HashMap<>(situation.memory().facts());
    facts.keySet().removeIf(fact -> fact.startsWith(SINCE) && !unhealthy.contains(fact));
    reclones.forEach(call -> facts.putIfAbsent(sinceFact(call.node()), situation.at().toString()));
    return situation.memory().withFacts(facts);
  }

  private boolean isHealthy(ReachableServer server) {
    return server.equals(primary)
        || (maintenance.dataProblem(server).isEmpty() && situation.isStreaming(server, primary));
  }

  private List<Call> reclones() {
    var calls = new ArrayList<Call>();
    for (ReachableServer server : maintenance.standbys().toList()) {
      maintenance
          .dataProblem(server)
          .filter(dataProblem -> maintenance.isReclonedAutomatically(server, dataProblem))
          .map(dataProblem ->
              reclone(
                  server.name(), dataHash(server), dataProblem.oldData, dataProblem.description))
          .ifPresent(calls::add);
    }
    situation.unknown().stream()
        .filter(situation.observation().interruptedRewinds()::contains)
        .map(
            name -> reclone(name, 0, CloneStandby.OldDataPolicy.KEEP, "its rewind was interrupted"))
        .forEach(calls::add);
    return calls;
  }

  /** Changes with a new volume or a new clone, but not with a restart. */
  private static int dataHash(ReachableServer server) {
    return Objects.hash(server.state().systemId(), server.wal().oldest());
  }

  /**
   * Builds the call for the current attempt.
   *
   * @param data is part of the call's id, so that a server that loses its new data is re-cloned at
   *     once
   */
  private Call reclone(String server, int data, CloneStandby.OldDataPolicy oldData, String reason) {
    Instant since =
        situation.memory().fact(sinceFact(server)).map(Instant::parse).orElse(situation.at());
    long minutes = Math.max(0, Duration.between(since, situation.at()).toMinutes());
    int attempt = Long.SIZE - Long.numberOfLeadingZeros(minutes);
    String attemptId = "%x-%x-%d".formatted(since.getEpochSecond(), data, attempt);
    return situation.steps().reclone(server, attemptId, primary, oldData, reason);
  }

  private Optional<Call> restartIfNecessary(ReachableServer server) {
    if (!situation.isManaged(server) || maintenance.dataProblem(server).isPresent()) {
      return Optional.empty();
    }
    if (maintenance.isOnAbandonedTimeline(server)) {
      // Restart only once per timeline, because something else may keep it from streaming.
      return Optional.of(
          new Call(
              server.name(),
              RestartAsStandby.NAME,
              Map.of(),
              "timeline-" + primary.wal().timeline(),
              "the standby may be waiting for an abandoned timeline"));
    }
    PostgresState.HotStandbyLimits current = server.state().limits();
    PostgresState.HotStandbyLimits primaryLimits = primary.state().limits();
    boolean paused =
        !server.state().recovery().delayReason().isEmpty()
            && primaryLimits.exceeds(current, primaryLimits.values().keySet());
    boolean hasUnneededOverrides =
        current.exceeds(primaryLimits, current.raisedOnCommandLine())
            && PostgresSituation.lagSeconds(server, primary) == 0
            && situation.unknown().isEmpty()
            && maintenance.standbys().allMatch(standby -> situation.isCaughtUp(standby, primary));
    return paused || hasUnneededOverrides
        ? Optional.of(
            situation
                .steps()
                .restartAsStandby(server, false, "the standby must apply the primary's settings"))
        : Optional.empty();
  }
}
