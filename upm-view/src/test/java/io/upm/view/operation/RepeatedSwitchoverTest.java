package io.upm.view.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class RepeatedSwitchoverTest {
  @Test
  void aPendingSwitchoverCanBeRequestedAgain() {
    var topology =
        new KubernetesSerialization()
            .unmarshal(
                "---\n{apiVersion: a/v1, kind: Toy, metadata: {name: db}, spec: {source: {name: db-1}, replica: [{name: db-0}]}}",
                GenericKubernetesResource.class);

    assertThat(TopologyEdit.switchover(topology, "db-1").patch().findValuesAsText("op"))
        .containsExactly("test");
  }
}
