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
 * A planned change of the source: {@code spec.source} was changed to another server while the
 * source is well. Pure. A source that came to be without the wish being changed, as by a failover
 * or when a running cluster was described, stays: {@link MysqlSituation#isContentWith}.
 *
 * <ol>
 *   <li>Nothing begins unless the candidate follows closely and lacks nothing of what a source
 *       needs.
 *   <li>The old source is closed, and its clients are cut off. What it has executed by then is all
 *       that was ever acknowledged, unless an XA transaction is prepared there, which can still be
 *       committed: then nobody takes over.
 *   <li>The candidate applies all of that, and follows nobody any more.
 *   <li>It is remembered as the source, at a new epoch: the point without return. What is left to
 *       do is what is done for any source: {@link OpenSource}, and {@link MysqlFollowing} for the
 *       others. Routes lead to it once it is open.
 * </ol>
 *
 * At the deadline, or as soon as the candidate fails, the intent is dropped, and the old source is
 * opened again as after a restart.
 */
final class MysqlSwitchover {
  static final String KIND = "switchover";

  /** Writes are refused for no longer than that. */
  static final Duration LIMIT = Duration.ofSeconds(20);

  /** Note: the server that is relieved. */
  static final String FROM = "from";

  /** Note: its {@code server_uuid}. */
  static final String FROM_UUID = "fromUuid";

  /** A candidate further behind would keep clients from writing for as long. */
  private static final long MOST_LAG_SECONDS = 5;

  private final MysqlSituation situation;
  private final Intent intent;

  private MysqlSwitchover(MysqlSituation situation, Intent intent) {
    this.situation = situation;
    this.intent = intent;
  }

  /**
   * Begins, or says why not yet.
   *
   * @param source known and open, and not the one that is wished
   */
  static Decision begin(MysqlSituation situation, Known source) {
    String wanted = situation.wished();
    return new SourceWish(situation.memory())
        .pause(wanted, situation.at())
        .or(() -> obstacle(situation, source, wanted))
        .orElseGet(() -> remember(situation, source, wanted));
  }

  /** Goes on with one that has begun, or gives it up. */
  static Decision resume(MysqlSituation situation, Intent intent) {
    return new MysqlSwitchover(situation, intent).next();
  }

  /**
   * Notes what the spec wishes while that is what is, so that the next change of it shows; and
   * drops what is known of attempts by then.
   */
  static Optional<Decision> settle(MysqlSituation situation, Known source) {
    var wish = new SourceWish(situation.memory());
    String wished = situation.wished();
    boolean fulfilled =
        wished.equals(source.name()) && (wish.hasAttempt() || !wish.isUnchanged(wished));
    return wish.noted().isEmpty() || fulfilled
        ? Optional.of(
            new Remember(wish.settled(wished), "the spec wants %s as the source".formatted(wished)))
        : Optional.empty();
  }

  private static Optional<Decision> obstacle(
      MysqlSituation situation, Known source, String wanted) {
    Optional<Known> candidate = situation.known(wanted);
    Optional<String> why =
        candidate.isEmpty()
            ? Optional.of("it can't be reached")
            : unfit(situation, source, candidate.get()).or(() -> late(candidate.get()));
    return why.map(reason ->
        situation.waitFor(
            "%s can take over from the source %s: %s".formatted(wanted, source.name(), reason),
            "mend %s, or set spec.source back to %s".formatted(wanted, source.name())));
  }

  /** What would keep a server from being a source, or from getting all data of the present one. */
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
        "%s is to take over from %s".formatted(wanted, source.name()));
  }

  private Decision next() {
    Optional<Known> candidate = situation.known(intent.target());
    return reasonToAbandon(candidate)
        .map(this::abandon)
        .orElseGet(() -> step(candidate.orElseThrow()));
  }

  private Optional<String> reasonToAbandon(Optional<Known> candidate) {
    if (!situation.wished().equals(intent.target())) {
      return Optional.of("the spec wants another source");
    }
    if (candidate.isEmpty()) {
      return Optional.of("%s can't be reached".formatted(intent.target()));
    }
    if (!candidate.get().state().isClosed()) {
      return Optional.of("%s was made writable by somebody else".formatted(intent.target()));
    }
    if (!situation.at().isBefore(intent.deadline())) {
      return Optional.of(
          "it was not done within %d s: %s".formatted(LIMIT.toSeconds(), lacking(candidate.get())));
    }
    return old()
        .flatMap(source -> {
          if (!source.uuid().equals(intent.notes().get(FROM_UUID))) {
            return Optional.of("%s is not the server that it was".formatted(source.name()));
          }
          return replicating(candidate.get()) && !hasWhatIsBeingCommitted(candidate.get(), source)
              ? unfit(situation, source, candidate.get())
              : Optional.empty();
        });
  }

  /**
   * An XA transaction that the closed source commits is here before it counts as executed there.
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
            "the source could not be closed, or not be reached, or XA transactions are prepared"
                + " there (XA RECOVER)");
  }

  private Decision step(Known candidate) {
    Optional<Known> source = old();
    if (source.isEmpty()) {
      String from = intent.notes().getOrDefault(FROM, "");
      return KilledSources.letStart(
          situation,
          from,
          await(
              "%s, the source until now, can be reached".formatted(from),
              "bring it back; what it has acknowledged can't be known otherwise"));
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
                  "%s has every transaction of %s; it lacks %s"
                      .formatted(candidate.name(), old.name(), missing)),
              "nothing needs to be done: at the deadline %s takes writes again"
                  .formatted(old.name()))
          : abandon(
              "%s has stopped replicating and lacks transactions".formatted(candidate.name()));
    }
    return promote(candidate, old);
  }

  /** The old source is closed, and the candidate has everything that it has. */
  private Decision promote(Known candidate, Known old) {
    if (replicating(candidate)) {
      return new Perform(
          MysqlSteps.relieve(
              old,
              candidate,
              situation.semiSync(),
              "%s has everything that %s has".formatted(candidate.name(), old.name())));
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
