package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.testkit.engine.LocalImages;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A broker with an empty volume joins a cluster that is in use. */
class AddedBrokerIT {
  private static final ConfigResource ALL_BROKERS =
      new ConfigResource(ConfigResource.Type.BROKER, "");

  static List<String> images() {
    return new LocalImages("kafka").newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void itKeepsARetentionThatAnAdministratorHasRaised(String image) throws Exception {
    try (var cluster = new KafkaFixture(image)) {
      cluster.scale(1);
      String address = cluster.unit(0).address(KafkaEngine.CLIENT);
      try (Admin admin = new KafkaClients(address, "admin", KafkaUnit.ADMIN_PASSWORD).admin()) {
        var forever =
            new AlterConfigOp(new ConfigEntry("log.retention.ms", "-1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(ALL_BROKERS, List.of(forever))).all().get();

        cluster.scale(2);

        Config defaults = admin.describeConfigs(List.of(ALL_BROKERS)).all().get().get(ALL_BROKERS);
        assertThat(defaults.get("log.retention.ms").value()).isEqualTo("-1");
        assertThat(defaults.get("log.retention.bytes").value()).isEqualTo("-1");
      }
    }
  }
}
