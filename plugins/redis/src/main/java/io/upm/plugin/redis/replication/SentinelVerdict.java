package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.replication.RedisSituation.Facts;
import io.upm.plugin.redis.replication.RedisSituation.Known;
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
  Optional<Decision> forgotten() {
    return facts.sentinelEpoch() > 0 && sentinels.allKnown() && !sentinels.watch()
        ? Optional.of(
            situation.remember(facts.sentinelEpoch(0), "the Sentinels don't monitor a source yet"))
        : Optional.empty();
  }

  /**
   * Adopts a server that the Sentinels promoted. An in-sync replica that is writable was promoted
   * by them, even before they report it. Any other server is adopted only if they report it with an
   * epoch newer than the recorded source.
   */
  Optional<Decision> chosen() {
    String source = situation.memory().source().orElse("");
    Optional<Address> named = sentinels.source().filter(_ -> isNew(sentinels.epoch()));
    return situation
        .first(one ->
            !one.name().equals(source)
                && one.state().isMaster()
                && (facts.isWitness(one) || named.filter(one.member().at()::equals).isPresent()))
        .map(one ->
            situation.adopt(
                one,
                facts.sentinelEpoch(sentinels.epoch() + 1),
                "the Sentinels promoted %s".formatted(one.name())));
  }

  /** An unreachable server that the Sentinels have promoted since the source was recorded. */
  Optional<String> unseen() {
    return situation.members().stream()
        .filter(member ->
            isNew(sentinels.epoch()) && sentinels.source().filter(member.at()::equals).isPresent())
        .map(RedisReplicationSpec.Member::name)
        .filter(name -> !situation.memory().source().orElse(name).equals(name))
        .filter(name -> situation.known(name).isEmpty())
        .findFirst();
  }

  private boolean isNew(long epoch) {
    return epoch >= facts.sentinelEpoch();
  }

  /**
   * Once the Sentinels report the recorded source, their epoch no longer counts as newer, whatever
   * UPM does later.
   */
  Optional<Decision> agreed(Known source) {
    long epoch = sentinels.epoch();
    boolean named =
        !sentinels.where(one -> one.epoch() == epoch && one.names(source.member().at())).isEmpty();
    return named && isNew(epoch) && !sentinels.areFailingOver()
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
  Optional<Decision> outdated(Known source) {
    if (sentinels.areFailingOver()) {
      return Optional.empty();
    }
    return sentinels.where(one -> namesFormer(one, source) && !isOutdone(one, source)).stream()
        .findFirst()
        .map(name ->
            new Decision.Perform(
                RedisSteps.dismiss(
                    name,
                    "the Sentinel of %s doesn't know that %s is the source"
                        .formatted(name, source.name()))));
  }

  private boolean namesFormer(SentinelState sentinel, Known source) {
    return situation.members().stream()
        .filter(member -> !member.name().equals(source.name()) && sentinel.names(member.at()))
        .anyMatch(member ->
            !isNew(sentinel.epoch())
                || situation
                    .known(member.name())
                    .filter(one -> situation.follows(one, source.member()))
                    .isPresent());
  }

  private boolean isOutdone(SentinelState sentinel, Known source) {
    return !sentinels
        .where(other -> other.epoch() > sentinel.epoch() && other.names(source.member().at()))
        .isEmpty();
  }
}
