package io.upm.plugin.kafka.config;

import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The parameters that new sets get, and that older ones may adopt. */
public final class KafkaRevisedDefaults {
  /**
   * Apache Kafka's own values. Brokers keep their heartbeat of 500 ms, because Kafka's 2 s would
   * get them fenced by a controller that still has the session timeout of 2 s.
   */
  private static final RevisedDefault TIMEOUTS =
      new RevisedDefault(
          "StandardTimeouts",
          "Slow brokers and controllers keep their roles, and a failed broker's partitions wait longer.",
          Map.of(
              "broker_session_timeout_ms", "9000",
              "controller_quorum_fetch_timeout_ms", "2000",
              "controller_quorum_request_timeout_ms", "2000",
              "controller_quorum_election_timeout_ms", "1000",
              "controller_quorum_election_backoff_max_ms", "1000"));

  public static final List<RevisedDefault> ALL = List.of(TIMEOUTS);

  private KafkaRevisedDefaults() {}

  /** Whether these settings, by Kafka's names, are all UPM's own defaults. */
  public static boolean containsAll(Map<String, String> settings) {
    return KafkaSettings.forServer(TIMEOUTS.parameters())
        .entrySet()
        .containsAll(settings.entrySet());
  }
}
