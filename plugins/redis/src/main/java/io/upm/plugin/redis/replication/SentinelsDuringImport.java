package io.upm.plugin.redis.replication;

import io.upm.spi.topology.Decision;
import java.util.Optional;

/**
 * Releases the Sentinels during an import, and lets UPM perform failovers meanwhile. Sentinels
 * would replace a source that is read-only, and would make its successor writable. Has no side
 * effects.
 */
final class SentinelsDuringImport {
  /** It is recorded, because no server shows the import while its source is down. */
  private static final String FACT = "importing";

  private SentinelsDuringImport() {}

  static boolean areReleased(RedisSituation situation) {
    return situation.memory().fact(FACT).isPresent();
  }

  /** Returns empty if there is no import. */
  static Optional<Decision> decide(RedisSituation situation) {
    Optional<Boolean> importing =
        situation
            .memory()
            .source()
            .flatMap(situation::known)
            .filter(source -> situation.facts().isSourceRun(source) && source.state().isMaster())
            .map(source -> source.state().isImporting());
    if (!areReleased(situation)) {
      return importing.orElse(false)
          ? Optional.of(
              new Decision.Remember(situation.memory().with(FACT, "true"), "an import has started"))
          : Optional.empty();
    }
    if (!importing.orElse(true)) {
      return Optional.of(
          new Decision.Remember(situation.memory().without(FACT), "the import has ended"));
    }
    return situation.sentinels().where(sentinel -> sentinel.source().isPresent()).stream()
        .findFirst()
        .<Decision>map(name ->
            new Decision.Perform(
                RedisSteps.releaseSentinel(name, "UPM performs failovers during the import")))
        .or(() -> Optional.of(RedisDecide.decide(situation)));
  }
}
