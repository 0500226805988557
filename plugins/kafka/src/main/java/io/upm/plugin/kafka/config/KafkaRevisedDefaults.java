package io.upm.plugin.kafka.config;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The parameters that new sets get, and that older ones may adopt. */
public final class KafkaRevisedDefaults {
  /** Apache Kafka's default for {@code broker.session.timeout.ms}. */
  public static final int SESSION_TIMEOUT_MS = 9000;

  /** Apache Kafka's own values. The heartbeat interval follows the session timeout. */
  private static final Map<String, String> TIMEOUTS =
      Map.of(
          "broker_session_timeout_ms", String.valueOf(SESSION_TIMEOUT_MS),
          "controller_quorum_fetch_timeout_ms", "2000",
          "controller_quorum_request_timeout_ms", "2000",
          "controller_quorum_election_timeout_ms", "1000",
          "controller_quorum_election_backoff_max_ms", "1000");

  public static final List<RevisedDefault> ALL =
      List.of(
          new RevisedDefault(
              "StandardTimeouts",
              "Slow brokers and controllers keep their roles, and a failed broker's partitions wait longer.",
              TIMEOUTS),
          new RevisedDefault(
                  "NodeTls",
                  "Nodes and UPM connect to the nodes with TLS. ",
                  Map.of(KafkaSettings.NODE_TLS, "true"))
              .preventing("Records and metadata cross the network between the nodes unencrypted.")
              .inModes(KafkaEngine.COMBINED, KafkaEngine.CONTROLLERS, KafkaEngine.BROKERS)
              .withCertificate()
              .impliedBy(Map.of(KafkaSettings.REQUIRE_TLS, "true"))
              .afterStopAndStart());

  private KafkaRevisedDefaults() {}

  /** Whether these settings, by Kafka's names, are all UPM's own defaults. */
  public static boolean containsAll(Map<String, String> settings) {
    return KafkaSettings.forServer(TIMEOUTS).entrySet().containsAll(settings.entrySet());
  }
}
