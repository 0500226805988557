package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.spi.topology.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Explains why running brokers are fenced, if their session timeout is below Kafka's default. A
 * fencing lasts only seconds, so the advice stays in status for an hour. Has no side effects.
 */
record ShortTimeouts(KafkaSituation situation) {
  private static final String FENCED_AT = "fencedAt";
  private static final Duration SHOWN_FOR = Duration.ofHours(1);
  private static final Duration RECORD_INTERVAL = Duration.ofMinutes(5);

  /** The problem of a broker that runs and answers, but is fenced. */
  Optional<String> problem(KafkaMember member) {
    boolean fenced =
        situation.brokers().isPresent()
            && situation.isReady(member)
            && situation.nodeState(member).isPresent()
            && !situation.isLiveBroker(member);
    return advice(member)
        .filter(_ -> fenced)
        .map("Kafka has fenced it while it was running. "::concat);
  }

  Optional<Decision> recordFencing() {
    return situation.spec().members().stream()
        .filter(_ -> !wasFencedWithin(RECORD_INTERVAL))
        .flatMap(member -> problem(member).map(problem -> member.name() + ": " + problem).stream())
        .findFirst()
        .map(reason ->
            new Decision.Remember(
                situation.memory().with(FENCED_AT, situation.observation().now().toString()),
                reason));
  }

  /** Returns empty once all brokers run with a longer timeout. */
  Optional<String> warning() {
    return situation.spec().members().stream()
        .filter(_ -> wasFencedWithin(SHOWN_FOR))
        .flatMap(member -> advice(member).stream())
        .findFirst()
        .map("Kafka has fenced a running broker within the last hour. "::concat);
  }

  private boolean wasFencedWithin(Duration duration) {
    return situation
        .memory()
        .fact(FENCED_AT)
        .filter(time -> situation.observation().now().isBefore(Instant.parse(time).plus(duration)))
        .isPresent();
  }

  private Optional<String> advice(KafkaMember member) {
    return situation
        .fact(member, KafkaLifecycle.SHORT_SESSION_TIMEOUT)
        .map(millis ->
            ("broker.session.timeout.ms is only %1$s. Remove it and the controller.quorum timeouts"
                    + " from spec.parameters%3$s, or else run: upm adopt-defaults %2$s StandardTimeouts%4$s."
                    + " Then run: upm restart %2$s%4$s")
                .formatted(
                    millis,
                    situation.spec().setName(),
                    situation.spec().hasControllers()
                        ? ""
                        : " (for the controllers too, and first)",
                    situation.spec().namespaceOption()));
  }
}
