package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.plugin.redis.Series;
import io.upm.plugin.redis.replication.RedisServerState.Volume;
import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.Known;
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
final class RedisFailover {
  static final String KIND = "failover";

  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** A replica notices the source's failure slightly later than UPM does. */
  private static final Duration AGAIN = Duration.ofMillis(300);

  /**
   * The number of missed pings after which a replica counts as disconnected. One ping may just be
   * late if the source is slow or only UPM is partitioned. One is enough if the source's agent gets
   * no answer either, or if a replica's agent measured the gap and the source's host accepts no
   * connection.
   */
  private static final int MISSED = 2;

  private static final int MISSED_OF_HUNG = 1;

  /** Intent note: the failed source. */
  private static final String FROM = "from";

  /** Intent note: when enough replicas had been detached from the failed source. */
  static final String CUT = "cutAt";

  private final RedisSituation situation;
  private final String source;
  private final List<Known> witnesses;

  private RedisFailover(RedisSituation situation, String source) {
    this.situation = situation;
    this.source = source;
    Facts facts = situation.facts();
    this.witnesses =
        situation.where(server ->
            server.belongs()
                && !server.name().equals(source)
                && !server.state().isMaster()
                && !server.state().isLoading()
                && !server.state().syncing()
                && server.state().history().id().equals(facts.history())
                && facts.isWitness(server));
  }

  /** The source has a new run id. Its old process has ended, so it needs no fencing. */
  static Decision ofRestarted(RedisSituation situation, Known source) {
    if (source.state().isMaster()) {
      // UPM did not start this process, so it is too late to keep it read-only.
      return situation.adopt(
          source, "%s was restarted and is already writable".formatted(source.name()));
    }
    var failover = new RedisFailover(situation, source.name());
    if (failover.isSure()) {
      return failover.promote("was restarted");
    }
    return situation.unknown().isEmpty() ? failover.compare(source) : failover.awaitOthers();
  }

  /**
   * All servers have restarted. Compares their data once they have loaded it, unless the source's
   * AOF is complete.
   */
  private Decision compare(Known restarted) {
    Optional<Decision> wait =
        Fullest.isComplete(restarted)
            ? Optional.empty()
            : situation.loading().or(() -> awaitAgent(restarted));
    return wait.orElseGet(() ->
        situation.adopt(
            new Fullest(situation).after(restarted),
            "too few replicas were in sync when the source stopped, so the server with"
                + " the most recent data is chosen"));
  }

  /**
   * Waits for agents to report on their volumes. If any server has an AOF, the age of all data
   * files matters, unless the source's files are complete or lost.
   */
  private Optional<Decision> awaitAgent(Known restarted) {
    boolean appended = situation.any(one -> one.belongs() && one.state().files().appends());
    boolean old = restarted.state().files().volume() == Volume.OLD;
    return situation
        .where(one ->
            one.equals(restarted)
                ? appended || one.state().keys() == 0
                : appended && old && one.belongs())
        .stream()
        .filter(one -> one.state().files().volume() == Volume.UNTOLD)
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
  static Decision ofLost(RedisSituation situation, String source) {
    Optional<String> busy = situation.busy(source);
    if (busy.isPresent()) {
      // The running script's writes will be acknowledged, and a new source would never get them.
      return situation.waitFor(
          "%s answers again; it is %s".formatted(source, busy.get()),
          ("wait, or kill it with that command; if it has already written data, only a"
                  + " restart of %s stops it")
              .formatted(source));
    }
    var failover = new RedisFailover(situation, source);
    Optional<Known> witness = failover.hearing();
    if (witness.isPresent()) {
      return new Decision.WaitFor(
          ("UPM can reach source %s. There is no failover, because replica %s is still"
                  + " connected to it")
              .formatted(source, witness.get().name()),
          situation.at().plus(AGAIN),
          "check the network between the runtime and " + source);
    }
    boolean ended = situation.seen().ended().contains(source);
    if (!ended && situation.facts().promise() == 0) {
      return situation.waitFor(
          "source %s is reachable".formatted(source),
          "restore the source. It may still accept writes, and with fewer than three"
              + " servers UPM can't fence it");
    }
    if (!failover.isSure()) {
      return failover.awaitOthers();
    }
    return ended ? failover.promote("has stopped") : failover.begin();
  }

  private Decision leave(List<Known> attached) {
    return new Perform(
        RedisSteps.leave(
            attached,
            "source %s is unreachable from UPM and from its replicas, and must be fenced"
                .formatted(source)));
  }

  /**
   * The replicas to detach. Isolated ones are included, because they could keep the source
   * writable.
   */
  private List<Known> attached() {
    return situation.where(one ->
        !one.state().isMaster()
            && !one.state().isClosed()
            && (witnesses.contains(one) || one.member().isolated()));
  }

  /**
   * Records the failover before detaching any replica. A source that loses only some replicas may
   * reject writes, and must not be left in that state.
   */
  private Decision begin() {
    var notes = new HashMap<>(Map.of(FROM, source));
    if (attached().isEmpty()) {
      notes.putAll(cutNotes());
    }
    return new Decision.Remember(
        situation.memory().withIntent(situation.intent(KIND, best().name(), LIMIT, notes)),
        "source %s is unreachable from UPM and from its replicas, and must be fenced"
            .formatted(source));
  }

  /** Continues or aborts a failover in progress. */
  static Decision resume(RedisSituation situation, Intent intent) {
    String source = intent.notes().getOrDefault(FROM, "");
    return new RedisFailover(situation, source).next(intent);
  }

  private Decision next(Intent intent) {
    if (situation.known(source).isPresent() || situation.busy(source).isPresent()) {
      return abandon("%s is reachable again".formatted(source));
    }
    if (!situation.at().isBefore(intent.deadline())) {
      return abandon("it did not finish within %d s".formatted(LIMIT.toSeconds()));
    }
    String cut = intent.notes().getOrDefault(CUT, "");
    List<Known> attached = attached();
    if (!attached.isEmpty()) {
      // A step that a previous runtime started may have reattached a replica.
      return cut.isEmpty() ? leave(attached) : noteCut(intent, Map.of());
    }
    if (!isSure()) {
      return new Decision.WaitFor(missing(), intent.deadline(), "restore the missing replicas");
    }
    if (cut.isEmpty()) {
      return noteCut(intent, cutNotes());
    }
    Instant shutOut = Instant.parse(cut).plus(ShutOut.after(situation.facts().lag()));
    return situation.at().isBefore(shutOut)
        ? new Decision.WaitFor(
            "%s rejects writes because it has too few replicas".formatted(source),
            shutOut,
            "no action is needed")
        : promote("is unreachable and has been fenced");
  }

  /**
   * Naming the successor routes clients to it during the fencing delay, so they are connected when
   * it becomes writable.
   */
  private Map<String, String> cutNotes() {
    return Map.of(CUT, situation.at().toString(), Intent.SUCCESSOR, best().name());
  }

  /**
   * Replaces the intent's notes about the detachment.
   *
   * @param detachedAt the new notes; empty while a replica is still attached
   */
  private Decision noteCut(Intent intent, Map<String, String> cut) {
    var notes = new HashMap<>(intent.notes());
    notes.keySet().removeAll(List.of(CUT, Intent.SUCCESSOR));
    notes.putAll(cut);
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
        cut.isEmpty()
            ? "%s has a replica again, which must be detached".formatted(source)
            : "%s has too few replicas left to accept writes".formatted(source));
  }

  private Decision abandon(String why) {
    return new Decision.Remember(
        new Misled(situation).after(source).withoutIntent(),
        "the failover from %s is aborted: %s".formatted(source, why));
  }

  private Decision promote(String why) {
    Known successor = best();
    return situation.adopt(
        successor,
        new Facts(new Misled(situation).after(successor.name())),
        "%s is promoted because source %s %s".formatted(successor.name(), source, why));
  }

  /**
   * Whether every write that {@code WAIT} confirmed is on a reachable in-sync replica. If so,
   * detaching those replicas also leaves the source with fewer than it requires.
   */
  private boolean isSure() {
    return !witnesses.isEmpty() && quorum().isProvenBy(witnessNames());
  }

  private WriteQuorum quorum() {
    return new WriteQuorum(situation.confirmers(source), Math.max(1, situation.facts().promise()));
  }

  private List<String> witnessNames() {
    return witnesses.stream().map(Known::name).toList();
  }

  /**
   * The in-sync replica with the highest offset. Ties go to a nonzero priority, then to the oldest
   * release series, whose data all others can read, then to the preferred source.
   */
  private Known best() {
    Comparator<Known> order = Comparator.comparingLong(one -> one.state().history().offset());
    String wish = situation.wished();
    return witnesses.stream()
        .max(
            order
                .thenComparing(one -> one.state().mayLead())
                .thenComparing(one -> -Series.number(one.state().version()))
                .thenComparing(one -> one.name().equals(wish)))
        .orElseThrow();
  }

  private Optional<Known> hearing() {
    int missed = situation.seen().hung().contains(source) ? MISSED_OF_HUNG : MISSED;
    return situation
        .member(source)
        .flatMap(member ->
            situation.first(
                one -> situation.follows(one, member) && one.state().missed() < missed));
  }

  private Decision awaitOthers() {
    return situation.waitFor(
        missing(),
        ("restore %s or the missing replicas. To accept data loss instead, set"
                + " isolated: true and lost: true on those replicas")
            .formatted(source));
  }

  private String missing() {
    return ("replica %s is available and in sync. Failover is blocked because it may"
            + " have writes from %s that no other replica has")
        .formatted(String.join(" or ", quorum().unheard(witnessNames())), source);
  }
}
