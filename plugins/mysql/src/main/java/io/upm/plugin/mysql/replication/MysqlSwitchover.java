package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.LongWriteWait;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.client.BlockingWriters;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MessageText;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Performs a planned change of the source, after {@code spec.source} was changed while the source
 * is healthy. A source that came from a failover or an adopted cluster stays while the preference
 * is unchanged ({@link MysqlSituation#mayStaySource}).
 *
 * <ol>
 *   <li>The switchover starts only if the candidate has little lag and can be a source, and there
 *       are no {@link SwitchoverObstacles}.
 *   <li>The old source is made read-only and its clients are disconnected. Its executed set then
 *       holds every acknowledged commit. A prepared XA transaction could still commit there, so it
 *       blocks the switchover.
 *   <li>The candidate applies all of that, and its replication channel is removed. The in-sync
 *       replicas connect to it meanwhile.
 *   <li>It is recorded as the source at a new epoch, which is the point of no return. The usual
 *       rules do the rest: {@link SourceActivation} for it, and {@link ReplicaHealth} for the
 *       others. Clients are routed to it once it is writable.
 * </ol>
 *
 * <p>At the deadline, or if the candidate or a step fails, the switchover is abandoned and the old
 * source becomes writable again, as after a restart.
 */
final class MysqlSwitchover {
  static final String KIND = "switchover";

  /** The maximum time for which writes are refused. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The intent note with the name of the old source. */
  static final String FROM = "from";

  /** The intent note with the old source's {@code server_uuid}. */
  static final String FROM_UUID = "fromUuid";

  /** Writes are blocked while the candidate catches up, so its lag is limited. */
  private static final long MAX_LAG_SECONDS = 5;

  private final MysqlSituation situation;
  private final Intent intent;

  private MysqlSwitchover(MysqlSituation situation, Intent intent) {
    this.situation = situation;
    this.intent = intent;
  }

  /**
   * Starts a switchover, or returns what blocks it.
   *
   * @param source the current source, which is writable and not the preferred one
   */
  static Decision startOrWait(MysqlSituation situation, ReachableServer source) {
    String target = situation.preferredSource();
    return new SourceWish(situation.memory())
        .pause(target, situation.at())
        .or(() -> findBlocker(situation, source, target))
        .or(() ->
            situation
                .observation()
                .switchoverObstacle()
                .flatMap(obstacle -> awaitEnd(situation, obstacle)))
        .orElseGet(() -> start(situation, source, target));
  }

  private static Optional<Decision> awaitEnd(
      MysqlSituation situation, MysqlObservation.Obstacle obstacle) {
    return obstacle
        .writeAge()
        .map(age -> LongWriteWait.decide(situation.memory(), situation.at(), age, obstacle.end()))
        .orElse(Optional.of(obstacle.end()));
  }

  /** Continues or abandons a switchover in progress. */
  static Decision resume(MysqlSituation situation, Intent intent) {
    return new MysqlSwitchover(situation, intent).next();
  }

  /**
   * Records the preferred source once it is the source, so that the next change is noticed. It also
   * clears any abandoned attempt.
   */
  static Optional<Decision> recordPreference(MysqlSituation situation, ReachableServer source) {
    var preference = new SourceWish(situation.memory());
    String preferred = situation.preferredSource();
    boolean fulfilled =
        preferred.equals(source.name())
            && !preference.settled(preferred).equals(situation.memory());
    return preference.noted().isEmpty() || fulfilled
        ? Optional.of(
            new Remember(
                preference.settled(preferred),
                "the spec prefers %s as the source".formatted(preferred)))
        : Optional.empty();
  }

  private static Optional<Decision> findBlocker(
      MysqlSituation situation, ReachableServer source, String target) {
    Optional<ReachableServer> candidate = situation.known(target);
    Optional<String> problem =
        candidate.isEmpty()
            ? Optional.of("it is unreachable")
            : ineligibleReason(situation, source, candidate.get())
                .or(() -> olderReplicaReason(situation, source, candidate.get()))
                .or(() -> lagReason(candidate.get().state()));
    return problem.map(reason ->
        situation.waitFor(
            "%s can take over from the source %s. The switchover is blocked: %s"
                .formatted(target, source.name(), reason),
            "fix %s, or set spec.source back to %s".formatted(target, source.name())));
  }

  /** Returns why a server can't be a source, or can't get all data of the current one. */
  private static Optional<String> ineligibleReason(
      MysqlSituation situation, ReachableServer source, ReachableServer candidate) {
    var replication = ReplicaHealth.of(situation, source, candidate);
    Optional<Blocker> blocker = replication.blocker().or(replication::delayBlocker);
    if (blocker.isPresent()) {
      return blocker.map(Blocker::problem);
    }
    if (!CrashedServers.isTrusted(situation, candidate)) {
      return CrashedServers.distrustReason(situation, candidate);
    }
    MysqlServerState state = candidate.state();
    if (!state.identity().binaryLog()) {
      return Optional.of("it has no binary log");
    }
    if (situation.semiSync() && !state.semiSync().loaded()) {
      return Optional.of("it lacks the semi-synchronous plugins");
    }
    return Optional.empty();
  }

  /**
   * MySQL doesn't support replicas that are older than their source. The old source doesn't count,
   * because an upgrade restarts it next.
   */
  private static Optional<String> olderReplicaReason(
      MysqlSituation situation, ReachableServer source, ReachableServer candidate) {
    return situation.others(source).stream()
        .filter(replica -> replica.belongs() && replica.hasOlderSeriesThan(candidate))
        .filter(_ -> source.hasOlderSeriesThan(candidate))
        .findFirst()
        .map(replica ->
            "it runs %s, and replica %s, which runs %s, must be upgraded first"
                .formatted(
                    candidate.state().identity().release(),
                    replica.name(),
                    replica.state().identity().release()));
  }

  static Optional<String> lagReason(MysqlServerState candidate) {
    Optional<Channel> channel = candidate.channel();
    boolean runs =
        channel.filter(one -> one.receiver() == Channel.Receiver.YES && one.applier()).isPresent();
    if (!runs) {
      return Optional.of("it does not replicate");
    }
    long lag = channel.orElseThrow().lagSeconds().orElse(Long.MAX_VALUE);
    return lag > MAX_LAG_SECONDS
        ? Optional.of("it is more than %d seconds behind".formatted(MAX_LAG_SECONDS))
        : Optional.empty();
  }

  private static Decision start(MysqlSituation situation, ReachableServer source, String target) {
    var notes = new HashMap<>(Map.of(FROM, source.name(), FROM_UUID, source.uuid()));
    if (situation.observation().switchoverObstacle().isPresent()) {
      notes.put(MysqlSteps.END_WRITES, BlockingWriters.ALL);
    } else if (situation.memory().fact(LongWriteWait.SINCE).isPresent()) {
      // A batch job's next statement may be too young to count as an obstacle yet.
      notes.put(MysqlSteps.END_WRITES, BlockingWriters.RECENT);
    }
    Intent intent = situation.intent(KIND, target, TIMEOUT, notes);
    return new Remember(
        new SourceWish(situation.memory()).withoutAttempt().withIntent(intent),
        "a switchover to %s from %s starts".formatted(target, source.name()));
  }

  private Decision next() {
    Optional<ReachableServer> candidate = situation.known(intent.target());
    return reasonToAbandon(candidate)
        .or(this::lastingFailure)
        .map(this::abandon)
        .orElseGet(() -> advance(candidate.orElseThrow()));
  }

  private Optional<String> lastingFailure() {
    return situation.observation().switchoverFailures().stream()
        .filter(failure -> failure.at().isAfter(intent.began()))
        .map(MysqlObservation.StepFailure::message)
        .findFirst();
  }

  private Optional<String> reasonToAbandon(Optional<ReachableServer> candidate) {
    if (!situation.preferredSource().equals(intent.target())) {
      return Optional.of("the spec now prefers another source");
    }
    if (candidate.isEmpty()) {
      return Optional.of("%s is unreachable".formatted(intent.target()));
    }
    if (!candidate.get().state().isReadOnly()) {
      return Optional.of("%s was made writable outside UPM".formatted(intent.target()));
    }
    if (!situation.at().isBefore(intent.deadline())) {
      return Optional.of(
          "it did not finish within %d s: %s"
              .formatted(TIMEOUT.toSeconds(), timeoutReason(candidate.get())));
    }
    return oldSource()
        .flatMap(source -> {
          if (!source.uuid().equals(intent.notes().get(FROM_UUID))) {
            return Optional.of("the data directory of %s was replaced".formatted(source.name()));
          }
          return hasChannel(candidate.get()) && !hasInFlightCommit(candidate.get(), source)
              ? ineligibleReason(situation, source, candidate.get())
              : Optional.empty();
        });
  }

  /**
   * An XA commit on the read-only source can reach the candidate before it counts as executed
   * there.
   */
  private static boolean hasInFlightCommit(ReachableServer candidate, ReachableServer source) {
    GtidSet beyond = candidate.transactionsMissingOn(source);
    return !beyond.isEmpty()
        && beyond.withoutOrigin(source.uuid()).isEmpty()
        && candidate.hasChannel(channel -> channel.receiver() == Channel.Receiver.YES);
  }

  private Optional<ReachableServer> oldSource() {
    return situation.known(intent.notes().getOrDefault(FROM, ""));
  }

  private static boolean hasChannel(ReachableServer candidate) {
    return candidate.state().channel().isPresent();
  }

  private String timeoutReason(ReachableServer candidate) {
    return oldSource()
        .map(ReachableServer::executed)
        .map(all -> all.minus(candidate.executed()))
        .filter(missing -> !missing.isEmpty())
        .map(missing -> MessageText.truncate("%s lacks %s".formatted(candidate.name(), missing)))
        .orElse(
            "the source could not be made read-only, was unreachable, or has prepared"
                + " XA transactions (XA RECOVER)");
  }

  private Decision advance(ReachableServer candidate) {
    Optional<ReachableServer> source = oldSource();
    if (source.isEmpty()) {
      String from = intent.notes().getOrDefault(FROM, "");
      return HeldSources.releaseOrElse(
          situation,
          from,
          await(
              "the old source %s is reachable".formatted(from),
              "bring it back. UPM can't know its acknowledged commits otherwise"));
    }
    ReachableServer oldSource = source.get();
    if (!oldSource.state().isReadOnly()) {
      return new Perform(
          MysqlSteps.handOver(
              oldSource,
              candidate,
              InitialReplicas.forSwitchover(situation, oldSource, candidate),
              situation.semiSync(),
              Optional.ofNullable(intent.notes().get(MysqlSteps.END_WRITES))));
    }
    GtidSet missing = oldSource.executed().minus(candidate.executed());
    if (!missing.isEmpty()) {
      return hasChannel(candidate)
          ? await(
              MessageText.truncate(
                  "%s has every transaction of %s; missing: %s"
                      .formatted(candidate.name(), oldSource.name(), missing)),
              "no action is needed: %s becomes writable again at the deadline"
                  .formatted(oldSource.name()))
          : abandon(
              "%s has stopped replicating and lacks transactions".formatted(candidate.name()));
    }
    return promote(candidate, oldSource);
  }

  /** The old source is read-only, and the candidate has all of its transactions. */
  private Decision promote(ReachableServer candidate, ReachableServer oldSource) {
    if (hasChannel(candidate)) {
      return new Perform(
          MysqlSteps.prepareForSwitchover(
              oldSource,
              candidate,
              situation.semiSync(),
              "%s has every transaction of %s".formatted(candidate.name(), oldSource.name())));
    }
    return MysqlFirstSource.recordSource(
        situation,
        SemiSyncQuorum.resetForSuccessor(situation, candidate).withoutIntent(),
        candidate);
  }

  private Decision abandon(String problem) {
    return new SourceWish(situation.memory()).abandon(intent, problem, situation.at());
  }

  private Decision await(String predicate, String unblock) {
    return new Decision.WaitFor(predicate, intent.deadline(), unblock);
  }
}
