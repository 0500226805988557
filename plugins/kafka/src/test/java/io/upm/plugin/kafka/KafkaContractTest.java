package io.upm.plugin.kafka;

import io.upm.plugin.kafka.cluster.KafkaCluster;
import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePage;
import io.upm.testkit.EnginePluginContract;
import io.upm.testkit.crd.TopologyCrd;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaContractTest extends EnginePluginContract {
  static final String MANIFEST =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: KafkaCluster
      metadata:
        name: events
      spec:
        secret: {name: events-secret, key: replication}
        members:
          - {name: events-0, host: events-0.events-headless-svc.default.svc, port: 9092, zone: a}
          - {name: events-1, host: events-1.events-headless-svc.default.svc, port: 9092, zone: b}
          - {name: events-2, host: events-2.events-headless-svc.default.svc, port: 9092, zone: c}
        rebalance: {needsApproval: true, mibPerSecond: 20}
      """;

  @Override
  public EnginePlugin plugin() {
    return new KafkaPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(MANIFEST);
  }

  @Test
  void pageAndDefinitionAreWhatThePluginSays() {
    TopologyCrd.assertUpToDate(Path.of("crds"), new KafkaCluster().descriptor());
    EnginePage.assertUpToDate(Path.of("..", "..", "docs", "reference", "kafka.md"), plugin());
  }
}
