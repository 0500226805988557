package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces a failed source with a replica. Has no side effects.
 *
 * <p>An in-sync replica is one that has caught up with the source and has not restarted since. A
 * replica is promoted only if the reachable in-sync replicas intersect every set of replicas that
 * could have acknowledged a write. If the source's process has ended, the one with the highest
 * offset is promoted at once. If the source is only unreachable, it is fenced first:
 *
 * <ol>
 *   <li>Wait until no replica is connected to it.
 *   <li>Record the failover, and detach the replicas.
 *   <li>Wait until {@code min-replicas-to-write} makes it reject writes ({@link FencingDelay}).
 *   <li>Promote the in-sync replica with the highest offset.
 * </ol>
 *
 * <p>The invariant is that no write confirmed by {@code WAIT} for the required acks is lost.
 * DESIGN.md has the proof.
 */
public final class RedisFailover {
  static final String KIND = "failover";

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A replica notices the source's failure slightly later than UPM does. */
  private static final Duration RECHECK_INTERVAL = Duration.ofMillis(300);

  /**
   * The number of missed pings after which a replica counts as disconnected. One ping may just be
   * late if the source is slow or only UPM is partitioned. One is enough if the source's agent gets
   * no answer either, or if a replica's agent measured the gap and the source's host accepts no
   * connection.
   */
  private static final int MISSED_PINGS = 2;

  private static final int MISSED_PINGS_IF_HUNG = 1;

  /** Intent note: the failed source. */
  private static final String FROM = "from";

  /** Intent note: when enough replicas had been detached from the failed source. */
  static final String DETACHED_AT = "cutAt";

  private final RedisSituation situation;
  private final String source;
  private final List<ReachableServer> inSyncReplicas;

  private RedisFailover(RedisSituation situation, String source) {
    this.situation = situation;
    this.source = source;
    Facts facts = situation.facts();
    this.inSyncReplicas =
        situation.where(server ->
            server.belongs()
                && !server.name().equals(source)
                && !server.state().isMaster()
                && !server.state().isLoading()
                && !server.state().syncing()
                && server.state().replication().id().equals(facts.replicationId())
                && facts.isInSync(server));
  }

  /** The source has a new run id. Its old process has ended, so it needs no fencing. */
  public static Decision onSourceRestarted(RedisSituation situation, ReachableServer source) {
    if (source.state().isMaster()) {
      // UPM starts every server read-only, so something else started this process. It may have
      // accepted writes already, and the invariant doesn't cover such a restart.
      return situation.recordAsSource(
          source, "%s was restarted and is already writable".formatted(source.name()));
    }
    var failover = new RedisFailover(situation, source.name());
    if (failover.quorumHasAllWrites()) {
      return failover.promote("was restarted");
    }
    return situation.unknown().isEmpty()
        ? failover.chooseMostAdvanced(source)
        : failover.awaitInSyncReplicas();
  }

  /**
   * All servers have restarted. Compares their data once they have loaded it, unless the source's
   * AOF is complete.
   */
  private Decision chooseMostAdvanced(ReachableServer restarted) {
    Optional<Decision> wait =
        MostAdvanced.hasCompleteAof(restarted)
            ? Optional.empty()
            : situation.awaitLoading().or(() -> awaitVolumeReport(restarted));
    return wait.orElseGet(() ->
        situation.recordAsSource(
            new MostAdvanced(situation).afterRestartOf(restarted),
            "too few replicas were in sync when the source stopped, so the server with"
                + " the most recent data is chosen"));
  }

  /**
   * Waits for agents to report on their volumes. If any server has an AOF, the age of all data
   * files matters, unless the source's files are complete or lost.
   */
  private Optional<Decision> awaitVolumeReport(ReachableServer restarted) {
    boolean anyAof = situation.any(one -> one.belongs() && one.state().files().hasAof());
    boolean staleVolume = restarted.state().files().volume() == Volume.STALE;
    return situation
        .where(one ->
            one.equals(restarted)
                ? anyAof || one.state().keys() == 0
                : anyAof && staleVolume && one.belongs())
        .stream()
        .filter(one -> one.state().files().volume() == Volume.UNREPORTED)
        .filter(one -> situation.any(other -> other.state().keys() > 0))
        .findFirst()
        .map(one ->
            situation.waitFor(
                "the agent of %s reports whether its volume has the latest data"
                    .formatted(one.name()),
                ("no action is needed for the first minute; after that, check that the"
                        + " runtime can reach port 2214 of %s, or restart its Pod")
                    .formatted(one.name())));
  }

  /**
   * The source is unreachable, possibly only from UPM. Starts a failover once that is safe, and
   * waits otherwise.
   */
  static Decision onSourceUnreachable(RedisSituation situation, String source) {
    Optional<String> busy = situation.busyWith(source);
    if (busy.isPresent()) {
      // The running script's writes will be acknowledged, and a new source would never get them.
      return situation.waitFor(
          "%s answers again; it is %s".formatted(source, busy.get()),
          ("wait, or stop the script with SCRIPT KILL or FUNCTION KILL; if it has already"
                  + " written data, only a restart of %s stops it")
              .formatted(source));
    }
    var failover = new RedisFailover(situation, source);
    Optional<ReachableServer> stillConnected = failover.replicaConnectedToSource();
    if (stillConnected.isPresent()) {
      return new Decision.WaitFor(
          ("UPM can reach source %s. There is no failover, because replica %s is still"
                  + " connected to it")
              .formatted(source, stillConnected.get().name()),
          situation.at().plus(RECHECK_INTERVAL),
          "check the network between the runtime and " + source);
    }
    boolean ended = failover.hasSourceEnded();
    if (!ended && situation.facts().requiredAcks() == 0) {
      return situation.waitFor(
          "source %s is reachable again".formatted(source),
          "bring the source back. It may still accept writes, and UPM can't fence it, because"
              + " it doesn't require replicas for writes (that takes at least three servers)");
    }
    if (!failover.quorumHasAllWrites()) {
      return failover.awaitInSyncReplicas();
    }
    return ended ? failover.promote("has stopped") : failover.startFailover();
  }

  private boolean hasSourceEnded() {
    return situation.observation().ended().contains(source);
  }

  private Decision detach(List<ReachableServer> attached) {
    return new Perform(
        RedisSteps.detachReplicas(
            attached,
            "source %s is unreachable from UPM and from its replicas, and must be fenced"
                .formatted(source)));
  }

  /**
   * The replicas to detach. Isolated ones are included, because they could keep the source
   * writable.
   */
  private List<ReachableServer> attachedReplicas() {
    return situation.where(one ->
        !one.state().isMaster()
            && !one.state().isDetached()
            && (inSyncReplicas.contains(one) || one.member().isolated()));
  }

  /**
   * Records the failover before detaching any replica. A source that loses only some replicas may
   * reject writes, and must not be left in that state.
   */
  private Decision startFailover() {
    var notes = new HashMap<>(Map.of(FROM, source));
    if (attachedReplicas().isEmpty()) {
      notes.putAll(detachNotes());
    }
    return new Decision.Remember(
        situation
            .memory()
            .withIntent(situation.intent(KIND, bestCandidate().name(), TIMEOUT, notes)),
        "source %s is unreachable from UPM and from its replicas, and must be fenced"
            .formatted(source));
  }

  /** Continues or aborts a failover in progress. */
  static Decision resume(RedisSituation situation, Intent intent) {
    String source = intent.notes().getOrDefault(FROM, "");
    return new RedisFailover(situation, source).next(intent);
  }

  private Decision next(Intent intent) {
    if (situation.known(source).isPresent() || situation.busyWith(source).isPresent()) {
      return abort("%s is reachable again".formatted(source));
    }
    if (!situation.at().isBefore(intent.deadline())) {
      return abort("it did not finish within %d s".formatted(TIMEOUT.toSeconds()));
    }
    String detachedAt = intent.notes().getOrDefault(DETACHED_AT, "");
    List<ReachableServer> attached = attachedReplicas();
    if (!attached.isEmpty()) {
      // A step that a previous runtime started may have reattached a replica.
      return detachedAt.isEmpty() ? detach(attached) : clearDetachTime(intent);
    }
    if (!quorumHasAllWrites()) {
      return new Decision.WaitFor(
          describeMissingReplicas(), intent.deadline(), "bring the missing replicas back");
    }
    if (hasSourceEnded()) {
      return promote("has stopped");
    }
    if (detachedAt.isEmpty()) {
      return recordDetach(intent, detachNotes());
    }
    Instant fencedAt = Instant.parse(detachedAt).plus(FencingDelay.forLag(situation.facts().lag()));
    return situation.at().isBefore(fencedAt)
        ? new Decision.WaitFor(
            "%s rejects writes because it has too few replicas".formatted(source),
            fencedAt,
            "no action is needed")
        : promote("is unreachable and has been fenced");
  }

  /**
   * Naming the successor routes clients to it during the fencing delay, so they are connected when
   * it becomes writable.
   */
  private Map<String, String> detachNotes() {
    return Map.of(DETACHED_AT, situation.at().toString(), Intent.SUCCESSOR, bestCandidate().name());
  }

  /**
   * Replaces the intent's notes about the detachment.
   *
   * @param newNotes the new notes; empty while a replica is still attached
   */
  private Decision recordDetach(Intent intent, Map<String, String> newNotes) {
    var notes = new HashMap<>(intent.notes());
    notes.keySet().removeAll(List.of(DETACHED_AT, Intent.SUCCESSOR));
    notes.putAll(newNotes);
    return new Decision.Remember(
        situation
            .memory()
            .withIntent(
                new Intent(
                    KIND,
                    intent.target(),
                    intent.epoch(),
                    intent.began(),
                    intent.deadline(),
                    notes)),
        newNotes.isEmpty()
            ? "%s has a replica again, which must be detached".formatted(source)
            : "%s has too few replicas left to accept writes".formatted(source));
  }

  private Decision clearDetachTime(Intent intent) {
    return recordDetach(intent, Map.of());
  }

  private Decision abort(String reason) {
    return new Decision.Remember(
        new ReattachDelay(situation).afterOperation(situation.memory(), source).withoutIntent(),
        "the failover from %s is aborted: %s".formatted(source, reason));
  }

  private Decision promote(String reason) {
    ReachableServer successor = bestCandidate();
    return situation.recordAsSource(
        successor,
        "%s is promoted because source %s %s".formatted(successor.name(), source, reason));
  }

  /**
   * Whether every write that {@code WAIT} confirmed is on a reachable in-sync replica. If so,
   * detaching those replicas also leaves the source with fewer than it requires.
   */
  private boolean quorumHasAllWrites() {
    return !inSyncReplicas.isEmpty() && quorum().isProvenBy(inSyncReplicaNames());
  }

  private WriteQuorum quorum() {
    return new WriteQuorum(
        situation.possibleAckers(source), Math.max(1, situation.facts().requiredAcks()));
  }

  private List<String> inSyncReplicaNames() {
    return inSyncReplicas.stream().map(ReachableServer::name).toList();
  }

  /**
   * The in-sync replica with the highest offset. Ties go to a nonzero priority, then to the oldest
   * release series, whose data all others can read, then to the preferred source.
   */
  private ReachableServer bestCandidate() {
    Comparator<ReachableServer> order =
        Comparator.comparingLong(one -> one.state().replication().offset());
    String preferred = situation.preferredSource();
    return inSyncReplicas.stream()
        .max(
            order
                .thenComparing(one -> one.state().hasNonzeroPriority())
                .thenComparing(one -> -RedisReleaseSeries.number(one.state().version()))
                .thenComparing(one -> one.name().equals(preferred)))
        .orElseThrow();
  }

  private Optional<ReachableServer> replicaConnectedToSource() {
    int missed =
        situation.observation().hung().contains(source) ? MISSED_PINGS_IF_HUNG : MISSED_PINGS;
    return situation
        .member(source)
        .flatMap(member ->
            situation.first(one ->
                situation.replicatesFrom(one, member) && one.state().missedPings() < missed));
  }

  private Decision awaitInSyncReplicas() {
    if (quorum().unheard(inSyncReplicaNames()).isEmpty()) {
      return situation.waitFor(
          "source %s is back. There is no failover, because no replica can be promoted"
              .formatted(source),
          "check why it stopped, with: upm logs " + source);
    }
    return situation.waitFor(
        describeMissingReplicas(),
        ("bring back %s or the missing replicas. To accept data loss instead, set"
                + " isolated: true and lost: true on those replicas")
            .formatted(source));
  }

  private String describeMissingReplicas() {
    return ("replica %s is back and in sync. Until then there is no failover, because it may"
            + " have writes from %s that no other replica has")
        .formatted(String.join(" or ", quorum().unheard(inSyncReplicaNames())), source);
  }
}
