package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.Optional;

/**
 * Compares the Sentinels' view of the source with the recorded source, and decides which is newer.
 * Has no side effects.
 */
final class SentinelVerdict {
  private final RedisSituation situation;
  private final Sentinels sentinels;
  private final Facts facts;

  SentinelVerdict(RedisSituation situation, Sentinels sentinels) {
    this.situation = situation;
    this.sentinels = sentinels;
    this.facts = situation.facts();
  }

  /** Sentinels that lost their configuration count epochs from zero again. */
  Optional<Decision> resetEpochIfUnconfigured() {
    return facts.sentinelEpoch() > 0 && sentinels.allReachable() && !sentinels.anyMonitoring()
        ? Optional.of(
            situation.remember(facts.sentinelEpoch(0), "the Sentinels don't monitor a source yet"))
        : Optional.empty();
  }

  /**
   * Adopts a server that the Sentinels promoted. An in-sync replica that is writable was promoted
   * by them, even before they report it. Any other server is adopted only if they report it with an
   * epoch newer than the recorded source.
   */
  Optional<Decision> adoptPromotedSource() {
    String source = situation.memory().source().orElse("");
    Optional<Address> named = sentinels.source().filter(_ -> isNewerThanSource(sentinels.epoch()));
    return situation
        .first(one ->
            !one.name().equals(source)
                && one.state().isMaster()
                && (facts.isInSync(one) || named.filter(one.member().at()::equals).isPresent()))
        .map(one ->
            situation.recordAsSource(
                one,
                facts.sentinelEpoch(sentinels.epoch() + 1),
                "the Sentinels promoted %s".formatted(one.name())));
  }

  /** An unreachable server that the Sentinels have promoted since the source was recorded. */
  Optional<String> unreachablePromotedSource() {
    return situation.members().stream()
        .filter(member ->
            isNewerThanSource(sentinels.epoch())
                && sentinels.source().filter(member.at()::equals).isPresent())
        .map(RedisReplicationSpec.Member::name)
        .filter(name -> !situation.memory().source().orElse(name).equals(name))
        .filter(name -> situation.known(name).isEmpty())
        .findFirst();
  }

  private boolean isNewerThanSource(long epoch) {
    return epoch >= facts.sentinelEpoch();
  }

  /**
   * Once the Sentinels report the recorded source, their epoch no longer counts as newer, whatever
   * UPM does later.
   */
  Optional<Decision> recordAgreement(ReachableServer source) {
    long epoch = sentinels.epoch();
    boolean named =
        !sentinels
            .where(one -> one.epoch() == epoch && one.monitors(source.member().at()))
            .isEmpty();
    return named && isNewerThanSource(epoch) && !sentinels.areFailingOver()
        ? Optional.of(
            situation.remember(
                facts.sentinelEpoch(epoch + 1),
                "the Sentinels agree that the source is " + source.name()))
        : Optional.empty();
  }

  /**
   * A Sentinel that missed UPM's choice of the source would promote a second one. It is released
   * and configured again, unless a Sentinel with a higher epoch will correct it.
   */
  Optional<Decision> releaseOutdatedSentinel(ReachableServer source) {
    if (sentinels.areFailingOver()) {
      return Optional.empty();
    }
    return sentinels
        .where(one -> monitorsOldSource(one, source) && !isSuperseded(one, source))
        .stream()
        .findFirst()
        .map(name ->
            new Decision.Perform(
                RedisSteps.releaseSentinel(
                    name,
                    "the Sentinel of %s doesn't know that %s is the source"
                        .formatted(name, source.name()))));
  }

  private boolean monitorsOldSource(SentinelState sentinel, ReachableServer source) {
    return situation.members().stream()
        .filter(member -> !member.name().equals(source.name()) && sentinel.monitors(member.at()))
        .anyMatch(member ->
            !isNewerThanSource(sentinel.epoch())
                || situation
                    .known(member.name())
                    .filter(one -> situation.replicatesFrom(one, source.member()))
                    .isPresent());
  }

  private boolean isSuperseded(SentinelState sentinel, ReachableServer source) {
    return !sentinels
        .where(other -> other.epoch() > sentinel.epoch() && other.monitors(source.member().at()))
        .isEmpty();
  }
}
