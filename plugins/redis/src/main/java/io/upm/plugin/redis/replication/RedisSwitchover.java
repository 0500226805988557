package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Intent;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Performs a planned change of the source, which the user requests by changing {@code spec.source}.
 * Has no side effects.
 *
 * <p>The old source pauses writes, waits for the target to catch up, and becomes read-only. Only
 * then is the target promoted, so no acknowledged write is lost. A source that a failover promoted
 * stays until {@code spec.source} changes: there is no automatic failback.
 */
final class RedisSwitchover {
  static final String KIND = "switchover";

  private static final Duration LIMIT = Duration.ofSeconds(20);

  private static final String FROM = "from";
  private static final String FROM_RUN = "fromRunId";

  private final RedisSituation situation;
  private final Intent intent;
  private final Means before;
  private final Means promotion;

  /**
   * A phase of the switchover that differs with Sentinels. It returns its next decision, if there
   * is one.
   */
  @FunctionalInterface
  interface Means {
    Optional<Decision> next(Known candidate, Known source, Intent intent);
  }

  private RedisSwitchover(RedisSituation situation, Intent intent, Means before, Means promotion) {
    this.situation = situation;
    this.intent = intent;
    this.before = before;
    this.promotion = promotion;
  }

  /** Starts a switchover if the preferred source has changed, or reports what blocks it. */
  static Optional<Decision> consider(RedisSituation situation, Known source) {
    String wanted = situation.wished();
    var wish = new SourceWish(situation.memory());
    if (wish.isUnchanged(wanted)) {
      return Optional.empty();
    }
    if (wanted.equals(source.name())) {
      return Optional.of(
          new Remember(
              wish.settled(wanted),
              "the preferred source %s is already the source".formatted(wanted)));
    }
    return Optional.of(
        wish.pause(wanted, situation.at())
            .or(() -> obstacle(situation, source, wanted))
            .orElseGet(() -> begin(situation, source, wanted)));
  }

  private static Optional<Decision> obstacle(
      RedisSituation situation, Known source, String wanted) {
    boolean fit =
        situation
            .known(wanted)
            .filter(one -> situation.follows(one, source.member()) && one.state().linked())
            .isPresent();
    return fit
        ? Optional.empty()
        : Optional.of(
            situation.waitFor(
                "%s replicates from %s, which the switchover requires"
                    .formatted(wanted, source.name()),
                "fix replication on %s, or set spec.source back to %s"
                    .formatted(wanted, source.name())));
  }

  private static Decision begin(RedisSituation situation, Known source, String wanted) {
    Map<String, String> notes = Map.of(FROM, source.name(), FROM_RUN, source.state().runId());
    return new Remember(
        situation.memory().withIntent(situation.intent(KIND, wanted, LIMIT, notes)),
        "a switchover to %s from %s was requested".formatted(wanted, source.name()));
  }

  /** Continues or aborts a switchover in progress. */
  static Decision resume(RedisSituation situation, Intent intent) {
    return resume(
        situation,
        intent,
        (candidate, source, own) -> Optional.empty(),
        (candidate, source, own) ->
            Optional.of(
                situation.adopt(
                    candidate,
                    "%s has caught up with %s".formatted(candidate.name(), source.name()))));
  }

  /**
   * Continues a switchover with custom phases, for Sentinels.
   *
   * @param preparation what must happen before the source pauses writes
   * @param promotion promotes the target after that; the switchover is aborted if it returns
   *     nothing
   */
  static Decision resume(RedisSituation situation, Intent intent, Means before, Means promotion) {
    return new RedisSwitchover(situation, intent, before, promotion).next();
  }

  private Decision next() {
    Optional<Known> candidate = situation.known(intent.target());
    Optional<Known> old = situation.known(intent.notes().getOrDefault(FROM, ""));
    if (!situation.wished().equals(intent.target())) {
      return abandon("spec.source has changed again");
    }
    if (candidate.isEmpty()) {
      return abandon("%s is unreachable".formatted(intent.target()));
    }
    if (old.isEmpty()) {
      return abandon("%s is unreachable".formatted(intent.notes().get(FROM)));
    }
    if (!old.get().state().runId().equals(intent.notes().get(FROM_RUN))) {
      return abandon("%s was restarted".formatted(old.get().name()));
    }
    return step(candidate.get(), old.get());
  }

  private Decision step(Known candidate, Known old) {
    if (old.state().isMaster()) {
      return situation.at().isBefore(intent.deadline())
          ? before
              .next(candidate, old, intent)
              .orElseGet(() ->
                  new Perform(
                      RedisSteps.handOver(
                          old,
                          candidate,
                          "%s is taking over from %s".formatted(candidate.name(), old.name()))))
          : abandon("%s did not catch up in time".formatted(candidate.name()));
    }
    boolean complete =
        candidate.state().history().shares(old.state().history())
            && candidate.state().history().offset() >= old.state().history().offset();
    return complete
        ? promotion
            .next(candidate, old, intent)
            .orElseGet(
                () -> abandon("the Sentinels did not promote %s".formatted(candidate.name())))
        : abandon("%s is missing writes from %s".formatted(candidate.name(), old.name()));
  }

  /** The old source is still the recorded one, so a later step makes it writable again. */
  private Decision abandon(String why) {
    return new SourceWish(situation.memory()).abandon(intent, why, situation.at());
  }
}
