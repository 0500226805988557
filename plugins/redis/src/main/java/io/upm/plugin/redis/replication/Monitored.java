package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Monitor;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;

/**
 * Decides the next step when Sentinels that UPM manages are responsible for failover. UPM
 * configures the Sentinels, adopts the source that they promote, and does what they leave undone.
 * DESIGN.md gives the reasons.
 */
final class Monitored {
  /** The default {@code replica-priority}. */
  private static final int USUAL = 100;

  private final RedisSituation situation;
  private final Attended attended;
  private final Sentinels sentinels;
  private final SentinelVerdict verdict;
  private final RedisDecide usual;

  private Monitored(RedisSituation situation) {
    this.situation = situation;
    this.attended = new Attended(situation);
    this.sentinels = situation.sentinels();
    this.verdict = new SentinelVerdict(situation, sentinels);
    this.usual = new RedisDecide(situation);
  }

  static Decision decide(RedisSituation situation) {
    var monitored = new Monitored(situation);
    return monitored
        .usual
        .twins()
        .or(monitored.verdict::forgotten)
        .or(monitored.verdict::chosen)
        .or(() -> situation.memory().intent().map(monitored::resume))
        .orElseGet(() ->
            situation
                .memory()
                .source()
                .map(monitored::withSource)
                .orElseGet(() -> RedisFirstSource.decide(situation)));
  }

  private Decision resume(Intent intent) {
    if (intent.kind().equals(RedisSwitchover.KIND)) {
      return RedisSwitchover.resume(situation, intent, this::ready, this::promote);
    }
    Memory memory = situation.memory();
    return new Decision.Remember(
        memory.withoutIntent(),
        "the Sentinels are responsible for the %s".formatted(intent.kind()));
  }

  /** Makes the candidate the Sentinels' preferred replica before the source pauses writes. */
  private Optional<Decision> ready(Known candidate, Known source, Intent intent) {
    if (candidate.state().priority() != SentinelState.PREFERRED) {
      return Optional.of(
          new Perform(
              RedisSteps.prefer(
                  candidate,
                  SentinelState.PREFERRED,
                  "the Sentinels must prefer %s for the switchover".formatted(candidate.name()))));
    }
    return sentinels.thatPrefers(candidate.member().at(), source.member().at()).isPresent()
        ? Optional.empty()
        : Optional.of(
            new Decision.WaitFor(
                "the Sentinels see %s as the preferred replica".formatted(candidate.name()),
                intent.deadline(),
                "no action is needed: they refresh every 10 s"));
  }

  /**
   * Asks a Sentinel to promote the candidate. The source is read-only by now, and the candidate has
   * caught up.
   */
  private Optional<Decision> promote(Known candidate, Known source, Intent intent) {
    if (sentinels.areFailingOver()) {
      return Optional.of(underWay(intent.target()));
    }
    return situation.at().isBefore(intent.deadline())
        ? sentinels
            .thatPrefers(candidate.member().at(), source.member().at())
            .map(sentinel ->
                ask(sentinel, "%s is the switchover target".formatted(candidate.name())))
        : Optional.empty();
  }

  private Decision ask(String sentinel, String reason) {
    return new Perform(RedisSteps.failOver(sentinel, reason));
  }

  private Decision underWay(String who) {
    return situation.waitFor(
        "the Sentinels have promoted %s".formatted(who), "no action is needed");
  }

  private Decision withSource(String name) {
    if (situation.member(name).isEmpty()) {
      return usual.withSource(name);
    }
    Optional<Known> source = situation.known(name);
    if (source.isEmpty()) {
      return sentinels.canDecide()
          ? situation.waitFor(
              "the Sentinels promote a replica in place of the unreachable source %s"
                  .formatted(name),
              "restore the source, or run this on a Sentinel: SENTINEL FAILOVER "
                  + situation.spec().monitor().map(Monitor::name).orElse("NAME"))
          : situation.waitFor(
              "a majority of the Sentinels is reachable and promotes a replica in place of " + name,
              situation.isAttended()
                  ? "restore the source or the Sentinels, or " + Attended.WITHOUT
                  : "restore their Pods");
    }
    return situation.facts().isRun(source.get()) ? upkeep(source.get()) : restarted(source.get());
  }

  /**
   * A restarted source is read-only, and Sentinels would take 30 s to react to that. So if UPM
   * would choose another server, it asks them to fail over now.
   */
  private Decision restarted(Known source) {
    Decision decision = RedisFailover.ofRestarted(situation, source);
    if (!(decision instanceof Decision.Remember remember)
        || remember.memory().source().filter(source.name()::equals).isPresent()) {
      return decision;
    }
    if (sentinels.areFailingOver()) {
      return underWay("another server");
    }
    // Unreachable Sentinels may be promoting another server.
    Decision alone =
        situation.isAttended() && !sentinels.allKnown()
            ? situation.waitFor(
                "the Sentinels are reachable and promote a replica in place of " + source.name(),
                "restore the Sentinels, or " + Attended.WITHOUT)
            : decision;
    return sentinels.where(one -> one.names(source.member().at())).stream()
        .findFirst()
        .map(sentinel -> ask(sentinel, remember.reason()))
        .orElse(alone);
  }

  private Decision upkeep(Known source) {
    return Questions.<Decision>first(
            () -> attended.doubles(source),
            () -> open(source),
            () -> verdict.agreed(source),
            () -> verdict.outdated(source),
            () -> usual.history(source),
            attended::announcement,
            () -> followers(source),
            () -> attended.plainText(source),
            () -> usual.promise(source),
            () -> new Witnesses(situation, source).admit(),
            attended::enrolment,
            () -> setUp(source),
            () -> surplus(source),
            () -> usualPriority(),
            () -> RedisSwitchover.consider(situation, source),
            () -> usual.apart(),
            situation::awaitUnknown,
            () -> usual.trouble(source),
            attended::obstacle)
        .orElseGet(Decision.Nothing::new);
  }

  private Optional<Decision> open(Known source) {
    if (source.state().isMaster()) {
      return Optional.empty();
    }
    boolean nobodyElseWill =
        source.state().isClosed()
            || situation.follows(source, source.member())
            || (sentinels.allKnown() && !sentinels.watch());
    return nobodyElseWill && !sentinels.areFailingOver()
        ? usual.open(source)
        : Optional.of(underWay("another server"));
  }

  /**
   * Attaches servers that have just started, and an old source that is back, because Sentinels are
   * slow to do so. All other replicas are left to the Sentinels.
   */
  private Optional<Decision> followers(Known source) {
    Address at = source.member().at();
    boolean settled = sentinels.agreeOn(at) && !sentinels.areFailingOver();
    return situation
        .first(one ->
            !one.name().equals(source.name())
                && one.belongs()
                && !one.state().isLoading()
                && !RedisDecide.isApart(situation, one)
                && (one.state().isClosed() || settled && one.state().isMaster()))
        .map(one ->
            new Perform(
                RedisSteps.follow(
                    one,
                    source,
                    false,
                    "%s must replicate from %s".formatted(one.name(), source.name()))));
  }

  private Optional<Decision> setUp(Known source) {
    int quorum = sentinels.quorum();
    List<String> due =
        sentinels.where(one -> one.source().isEmpty() || one.quorum() != quorum || !one.tuned());
    boolean early = !sentinels.watch() && !attended.unannounced().isEmpty();
    return due.isEmpty() || early
        ? Optional.empty()
        : Optional.of(
            new Perform(
                RedisSteps.watch(
                    due,
                    source,
                    quorum,
                    "%s must be monitored by %d Sentinels"
                        .formatted(source.name(), sentinels.readings().size()))));
  }

  /**
   * Sentinels never forget a replica or another Sentinel, and would wait for the votes of removed
   * ones. This resets one Sentinel at a time, once all others have finished their discovery.
   */
  private Optional<Decision> surplus(Known source) {
    int others = sentinels.readings().size() - 1;
    long replicas = situation.replicas(source.name());
    // Sentinels discover every replica of the source, including those that are not in the spec.
    long most = Math.max(replicas, source.state().followers());
    boolean complete =
        sentinels.allKnown()
            && sentinels
                .where(
                    one -> one.failingOver() || one.others() < others || one.replicas() < replicas)
                .isEmpty();
    return complete
        ? sentinels.where(one -> one.others() > others || one.replicas() > most).stream()
            .findFirst()
            .map(sentinel ->
                new Perform(
                    RedisSteps.reset(
                        sentinel,
                        "the Sentinel of %s still counts removed servers or Sentinels"
                            .formatted(sentinel))))
        : Optional.empty();
  }

  private Optional<Decision> usualPriority() {
    return situation
        .first(one -> one.state().priority() == SentinelState.PREFERRED)
        .map(one ->
            new Perform(
                RedisSteps.prefer(
                    one,
                    USUAL,
                    "%s no longer needs to be the preferred replica".formatted(one.name()))));
  }
}
