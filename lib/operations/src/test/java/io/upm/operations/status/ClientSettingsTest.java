package io.upm.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientSettingsTest {
  @Test
  void areTheDetailsWithTheirPrefixOfAnyNode() {
    var topology = new GenericKubernetesResource();
    topology.setAdditionalProperty(
        "status",
        Map.of(
            "topology",
            Map.of("db-0", Map.of("port", 1), "db-1", Map.of("client.masterName", "main"))));

    assertThat(ClientSettings.of(List.of(new GenericKubernetesResource(), topology)))
        .isEqualTo(Map.of("masterName", "main"));
  }
}
