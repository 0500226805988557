package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Performs a planned change of the source, after {@code spec.source} was changed while the source
 * is healthy. A source that came from a failover or an adopted cluster stays while the preference
 * is unchanged ({@link MysqlSituation#isContentWith}).
 *
 * <ol>
 *   <li>The switchover starts only if the candidate has little lag and can be a source.
 *   <li>The old source is made read-only and its clients are disconnected. Its executed set then
 *       holds every acknowledged commit. A prepared XA transaction could still commit there, so it
 *       blocks the switchover.
 *   <li>The candidate applies all of that, and its replication channel is removed.
 *   <li>It is recorded as the source at a new epoch, which is the point of no return. The usual
 *       rules do the rest: {@link OpenSource} for it, and {@link MysqlFollowing} for the others.
 *       Clients are routed to it once it is writable.
 * </ol>
 *
 * <p>At the deadline, or if the candidate fails, the switchover is abandoned and the old source
 * becomes writable again, as after a restart.
 */
final class MysqlSwitchover {
  static final String KIND = "switchover";

  /** The maximum time for which writes are refused. */
  static final Duration LIMIT = Duration.ofSeconds(20);

  /** The intent note with the name of the old source. */
  static final String FROM = "from";

  /** The intent note with the old source's {@code server_uuid}. */
  static final String FROM_UUID = "fromUuid";

  /** Writes are blocked while the candidate catches up, so its lag is limited. */
  private static final long MOST_LAG_SECONDS = 5;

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
  static Decision begin(MysqlSituation situation, Known source) {
    String wanted = situation.wished();
    return new SourceWish(situation.memory())
        .pause(wanted, situation.at())
        .or(() -> obstacle(situation, source, wanted))
        .orElseGet(() -> remember(situation, source, wanted));
  }

  /** Continues or abandons a switchover in progress. */
  static Decision resume(MysqlSituation situation, Intent intent) {
    return new MysqlSwitchover(situation, intent).next();
  }

  /**
   * Records the preferred source once it is the source, so that the next change is noticed. It also
   * clears any abandoned attempt.
   */
  static Optional<Decision> settle(MysqlSituation situation, Known source) {
    var wish = new SourceWish(situation.memory());
    String wished = situation.wished();
    boolean fulfilled =
        wished.equals(source.name()) && (wish.hasAttempt() || !wish.isUnchanged(wished));
    return wish.noted().isEmpty() || fulfilled
        ? Optional.of(
            new Remember(
                wish.settled(wished), "the spec prefers %s as the source".formatted(wished)))
        : Optional.empty();
  }

  private static Optional<Decision> obstacle(
      MysqlSituation situation, Known source, String wanted) {
    Optional<Known> candidate = situation.known(wanted);
    Optional<String> why =
        candidate.isEmpty()
            ? Optional.of("it is unreachable")
            : unfit(situation, source, candidate.get()).or(() -> late(candidate.get()));
    return why.map(reason ->
        situation.waitFor(
            "%s can take over from the source %s. The switchover is blocked: %s"
                .formatted(wanted, source.name(), reason),
            "fix %s, or set spec.source back to %s".formatted(wanted, source.name())));
  }

  /** Returns why a server can't be a source, or can't get all data of the current one. */
  private static Optional<String> unfit(MysqlSituation situation, Known source, Known candidate) {
    var following = MysqlFollowing.of(situation, source, candidate);
    Optional<Hindrance> stuck = following.stuck().or(following::delayed);
    if (stuck.isPresent()) {
      return stuck.map(Hindrance::problem);
    }
    if (!CrashedServers.isTrusted(situation, candidate)) {
      return CrashedServers.doubt(situation, candidate);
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

  private static Optional<String> late(Known candidate) {
    Optional<Channel> channel = candidate.state().channel();
    boolean runs =
        channel.filter(one -> one.receiver() == Channel.Receiver.YES && one.applier()).isPresent();
    if (!runs) {
      return Optional.of("it does not replicate");
    }
    long lag = channel.orElseThrow().lagSeconds().orElse(Long.MAX_VALUE);
    return lag > MOST_LAG_SECONDS
        ? Optional.of("it is more than %d seconds behind".formatted(MOST_LAG_SECONDS))
        : Optional.empty();
  }

  private static Decision remember(MysqlSituation situation, Known source, String wanted) {
    Intent intent =
        situation.intent(
            KIND, wanted, LIMIT, Map.of(FROM, source.name(), FROM_UUID, source.uuid()));
    return new Remember(
        new SourceWish(situation.memory()).withoutAttempt().withIntent(intent),
        "a switchover to %s from %s starts".formatted(wanted, source.name()));
  }

  private Decision next() {
    Optional<Known> candidate = situation.known(intent.target());
    return reasonToAbandon(candidate)
        .map(this::abandon)
        .orElseGet(() -> step(candidate.orElseThrow()));
  }

  private Optional<String> reasonToAbandon(Optional<Known> candidate) {
    if (!situation.wished().equals(intent.target())) {
      return Optional.of("the spec now prefers another source");
    }
    if (candidate.isEmpty()) {
      return Optional.of("%s is unreachable".formatted(intent.target()));
    }
    if (!candidate.get().state().isClosed()) {
      return Optional.of("%s was made writable outside UPM".formatted(intent.target()));
    }
    if (!situation.at().isBefore(intent.deadline())) {
      return Optional.of(
          "it did not finish within %d s: %s"
              .formatted(LIMIT.toSeconds(), lacking(candidate.get())));
    }
    return old()
        .flatMap(source -> {
          if (!source.uuid().equals(intent.notes().get(FROM_UUID))) {
            return Optional.of("the data directory of %s was replaced".formatted(source.name()));
          }
          return replicating(candidate.get()) && !hasWhatIsBeingCommitted(candidate.get(), source)
              ? unfit(situation, source, candidate.get())
              : Optional.empty();
        });
  }

  /**
   * An XA commit on the read-only source can reach the candidate before it counts as executed
   * there.
   */
  private static boolean hasWhatIsBeingCommitted(Known candidate, Known source) {
    GtidSet beyond = candidate.beyond(source);
    return !beyond.isEmpty()
        && beyond.fromOthersThan(source.uuid()).isEmpty()
        && candidate.hasChannel(channel -> channel.receiver() == Channel.Receiver.YES);
  }

  private Optional<Known> old() {
    return situation.known(intent.notes().getOrDefault(FROM, ""));
  }

  private static boolean replicating(Known candidate) {
    return candidate.state().channel().isPresent();
  }

  private String lacking(Known candidate) {
    return old()
        .map(Known::executed)
        .map(all -> all.minus(candidate.executed()))
        .filter(missing -> !missing.isEmpty())
        .map(missing -> MysqlFailure.shortened("%s lacks %s".formatted(candidate.name(), missing)))
        .orElse(
            "the source could not be made read-only, was unreachable, or has prepared"
                + " XA transactions (XA RECOVER)");
  }

  private Decision step(Known candidate) {
    Optional<Known> source = old();
    if (source.isEmpty()) {
      String from = intent.notes().getOrDefault(FROM, "");
      return KilledSources.letStart(
          situation,
          from,
          await(
              "the old source %s is reachable".formatted(from),
              "bring it back. UPM can't know its acknowledged commits otherwise"));
    }
    Known old = source.get();
    if (!old.state().isClosed()) {
      return new Perform(MysqlSteps.close(old, candidate));
    }
    GtidSet missing = old.executed().minus(candidate.executed());
    if (!missing.isEmpty()) {
      return replicating(candidate)
          ? await(
              MysqlFailure.shortened(
                  "%s has every transaction of %s (missing: %s)"
                      .formatted(candidate.name(), old.name(), missing)),
              "nothing needs to be done: %s becomes writable again at the deadline"
                  .formatted(old.name()))
          : abandon(
              "%s has stopped replicating and lacks transactions".formatted(candidate.name()));
    }
    return promote(candidate, old);
  }

  /** The old source is read-only, and the candidate has all of its transactions. */
  private Decision promote(Known candidate, Known old) {
    if (replicating(candidate)) {
      return new Perform(
          MysqlSteps.relieve(
              old,
              candidate,
              situation.semiSync(),
              "%s has every transaction of %s".formatted(candidate.name(), old.name())));
    }
    return MysqlFirstSource.succeed(
        situation, Acknowledgers.ofSuccessor(situation, candidate).withoutIntent(), candidate);
  }

  private Decision abandon(String why) {
    return new SourceWish(situation.memory()).abandon(intent, why, situation.at());
  }

  private Decision await(String predicate, String unblock) {
    return new Decision.WaitFor(predicate, intent.deadline(), unblock);
  }
}
