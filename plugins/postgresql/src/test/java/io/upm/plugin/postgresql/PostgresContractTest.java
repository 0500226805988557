package io.upm.plugin.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePage;
import io.upm.testkit.EnginePluginContract;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PostgresContractTest extends EnginePluginContract {
  static final String MANIFEST =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: PostgresReplication
      metadata:
        name: orders
      spec:
        mode: rpl_sync
        secret: {name: orders-secret, postgres: postgres, replication: replication}
        primary: {name: orders-0, host: orders-0.orders-headless-svc.default, port: 5432}
        standby:
          - {name: orders-1, host: orders-1.orders-headless-svc.default, port: 5432}
          - {name: orders-2, host: orders-2.orders-headless-svc.default, port: 5432}
        service: {type: ClusterIP}
      """;

  @Override
  public EnginePlugin plugin() {
    return new PostgresPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(MANIFEST);
  }

  @Test
  void onlyAReplicationUserBypassesThePool() {
    assertThat(plugin().bypassesProxy(Map.of("replication", "true"))).isTrue();
    assertThat(plugin().bypassesProxy(Map.of("replication", "false"))).isFalse();
    assertThat(plugin().bypassesProxy(Map.of("createdb", "true"))).isFalse();
  }

  @Test
  void pageIsWhatThePluginSays() {
    EnginePage.assertUpToDate(Path.of("..", "..", "docs", "reference", "postgresql.md"), plugin());
  }
}
