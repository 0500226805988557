package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.upm.spi.Problem;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodSettingsOfSetTest {
  @Test
  void imageTolerationsNodeSelectorAndExtraContainersReachThePod() {
    var world =
        new SetWorld(
            "spec/image=example.com/vector:{version}-1",
            "spec/tolerations=[{key: db, operator: Exists}]",
            "spec/nodeSelector={disk: ssd}",
            "spec/extraContainers=[{name: logs, image: shipper:1}]");
    world.run();
    PodSpec pod = world.unit(0).getSpec().template().spec();
    assertThat(pod.getContainers())
        .extracting(Container::getImage)
        .containsExactly("example.com/vector:1.2.3-1", "shipper:1");
    assertThat(pod.getContainers().getLast().getSecurityContext().getAllowPrivilegeEscalation())
        .isFalse();
    assertThat(pod.getTolerations()).extracting(Toleration::getKey).containsExactly("db");
    assertThat(pod.getNodeSelector()).isEqualTo(Map.of("disk", "ssd"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/image=other:1",
        "spec/tolerations=[{operator: Exists}]",
        "spec/nodeSelector={disk: ssd}",
        "spec/extraContainers=[{name: logs, image: shipper:1}]"
      })
  void aChangeIsRolledOutOneUnitAtATime(String change) {
    var world = new SetWorld();
    world.run();
    world.edit(change).step();
    assertThat(world.changing()).containsExactly("db-2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec/image=two words | spec.image
          spec/tolerations=[{key: db, effect: noschedule}] | spec.tolerations.effect
          spec/tolerations=[{value: db}] | spec.tolerations.key
          spec/nodeSelector={disk: very fast} | spec.nodeSelector.disk
          spec/extraContainers=[{name: acme, image: a}] | spec.extraContainers.name
          spec/extraContainers=[{name: logs}] | spec.extraContainers.logs.image
          spec/tls={hosts: [db.example.com:5432]} | spec.tls.hosts
          spec/storageClassName=fast | spec.storageClassName
          spec/topology={mode: pair, service: {loadBalancerSourceRanges: [10.0.0.0/8]}} | spec.topology.service.loadBalancerSourceRanges
          """)
  void aWrongValueIsRefusedWithItsField(String change, String field) {
    assertThat(new SetWorld(change).step().problems())
        .extracting(Problem::field)
        .containsExactly(field);
  }
}
