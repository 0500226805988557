package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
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

  @Test
  void aFailbackToThePreferredSourceIsRefusedUntilTheSpecNamesTheCurrentOne() {
    assertThatThrownBy(() -> TopologyEdit.switchover(afterFailover("db-1", "db-0"), "db-1"))
        .hasMessageContaining("A failover has made db-0 the primary")
        .hasMessageEndingWith("kubectl edit Toy db -n shop");
    assertThat(
            TopologyEdit.switchover(afterFailover("db-0", "db-1"), "db-1")
                .patch()
                .findValuesAsText("op"))
        .contains("replace");
  }

  @Test
  void aUnitSetsFailbackNeedsNoEdit() {
    var topology = afterFailover("db-1", "db-0");
    topology
        .getMetadata()
        .getOwnerReferences()
        .add(new OwnerReferenceBuilder().withKind("UnitSet").build());

    assertThatThrownBy(() -> TopologyEdit.switchover(topology, "db-1"))
        .hasMessageEndingWith("upm status db -n shop --wait 5m");
  }

  private static GenericKubernetesResource afterFailover(String preferred, String other) {
    return new KubernetesSerialization()
        .unmarshal(
            """
            apiVersion: a/v1
            kind: Toy
            metadata: {name: db, namespace: shop}
            spec: {source: {name: %1$s}, replica: [{name: %2$s}]}
            status: {source: db-0, facts: {wish: %1$s}}
            """
                .formatted(preferred, other),
            GenericKubernetesResource.class);
  }
}
