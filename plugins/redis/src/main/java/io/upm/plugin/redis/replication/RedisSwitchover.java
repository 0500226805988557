package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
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
public final class RedisSwitchover {
  public static final String KIND = "switchover";

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  static final String FROM = "from";
  private static final String FROM_RUN = "fromRunId";

  private final RedisSituation situation;
  private final Intent intent;
  private final Phase preparation;
  private final Phase promotion;

  /**
   * A phase of the switchover that differs with Sentinels. It returns its next decision, if there
   * is one.
   */
  @FunctionalInterface
  public interface Phase {
    Optional<Decision> next(ReachableServer candidate, ReachableServer source, Intent intent);
  }

  private RedisSwitchover(
      RedisSituation situation, Intent intent, Phase preparation, Phase promotion) {
    this.situation = situation;
    this.intent = intent;
    this.preparation = preparation;
    this.promotion = promotion;
  }

  /** Starts a switchover if the preferred source has changed, or reports what blocks it. */
  public static Optional<Decision> startIfRequested(
      RedisSituation situation, ReachableServer source) {
    String target = situation.preferredSource();
    var preference = new SourceWish(situation.memory());
    if (preference.isUnchanged(target)) {
      return Optional.empty();
    }
    if (target.equals(source.name())) {
      return Optional.of(
          new Remember(
              preference.settled(target),
              "the preferred source %s is already the source".formatted(target)));
    }
    return Optional.of(
        preference
            .pause(target, situation.at())
            .or(() -> awaitEligibleTarget(situation, source, target))
            .orElseGet(() -> start(situation, source, target)));
  }

  private static Optional<Decision> awaitEligibleTarget(
      RedisSituation situation, ReachableServer source, String target) {
    boolean eligible =
        situation
            .known(target)
            .filter(one -> situation.replicatesFrom(one, source.member()) && one.state().isLinkUp())
            .isPresent();
    return eligible
        ? Optional.empty()
        : Optional.of(
            situation.waitFor(
                "%s replicates from %s, which the switchover requires"
                    .formatted(target, source.name()),
                "fix replication on %s, or set spec.source back to %s"
                    .formatted(target, source.name())));
  }

  private static Decision start(RedisSituation situation, ReachableServer source, String target) {
    Map<String, String> notes = Map.of(FROM, source.name(), FROM_RUN, source.state().runId());
    return new Remember(
        situation.memory().withIntent(situation.intent(KIND, target, TIMEOUT, notes)),
        "a switchover to %s from %s was requested".formatted(target, source.name()));
  }

  /** Continues or aborts a switchover in progress. */
  static Decision resume(RedisSituation situation, Intent intent) {
    return resume(
        situation,
        intent,
        (candidate, source, own) -> Optional.empty(),
        (candidate, source, own) ->
            Optional.of(
                situation.recordAsSource(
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
  public static Decision resume(
      RedisSituation situation, Intent intent, Phase preparation, Phase promotion) {
    return new RedisSwitchover(situation, intent, preparation, promotion).next();
  }

  private Decision next() {
    Optional<ReachableServer> candidate = situation.known(intent.target());
    Optional<ReachableServer> oldSource = situation.known(intent.notes().getOrDefault(FROM, ""));
    if (!situation.preferredSource().equals(intent.target())) {
      return abort("spec.source has changed again");
    }
    if (candidate.isEmpty()) {
      return abort("%s is unreachable".formatted(intent.target()));
    }
    if (oldSource.isEmpty()) {
      return abort("%s is unreachable".formatted(intent.notes().get(FROM)));
    }
    if (!oldSource.get().state().runId().equals(intent.notes().get(FROM_RUN))) {
      return abort("%s was restarted".formatted(oldSource.get().name()));
    }
    return step(candidate.get(), oldSource.get());
  }

  private Decision step(ReachableServer candidate, ReachableServer oldSource) {
    if (oldSource.state().isMaster()) {
      return situation.at().isBefore(intent.deadline())
          ? preparation
              .next(candidate, oldSource, intent)
              .orElseGet(() ->
                  new Perform(
                      RedisSteps.handOver(
                          oldSource,
                          candidate,
                          // A hold would also hold the commands with which a Sentinel promotes it.
                          /* holdTarget= */ !situation.hasManagedSentinels(),
                          "%s is taking over from %s"
                              .formatted(candidate.name(), oldSource.name()))))
          : abort("%s did not catch up in time".formatted(candidate.name()));
    }
    boolean caughtUp =
        candidate.state().replication().isRelatedTo(oldSource.state().replication())
            && candidate.state().replication().offset() >= oldSource.state().replication().offset();
    return caughtUp
        ? promotion
            .next(candidate, oldSource, intent)
            .orElseGet(() -> abort("the Sentinels did not promote %s".formatted(candidate.name())))
        : abort("%s is missing writes from %s".formatted(candidate.name(), oldSource.name()));
  }

  /** The old source is still the recorded one, so a later step makes it writable again. */
  private Decision abort(String reason) {
    return new SourceWish(situation.memory()).abandon(intent, reason, situation.at());
  }
}
