package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.runtime.unit.pod.NodeBinding;
import io.upm.runtime.unit.pod.PodObjects;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnitPodsTest {
  private static Pod pod(boolean whole) {
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("db-0")
            .endMetadata()
            .withNewSpec()
            .withNodeName("node-1")
            .withAffinity(NodeBinding.affinity(null, "node-1"))
            .addNewInitContainer()
            .withName(PodObjects.AGENT_CONTAINER)
            .withImage("agent:1")
            .endInitContainer()
            .addNewContainer()
            .withName("acme")
            .withImage("acme:1")
            .withNewResources()
            .withLimits(Map.of("memory", new Quantity("1Gi")))
            .endResources()
            .endContainer()
            .endSpec()
            .withNewStatus()
            .withPhase("Running")
            .endStatus();
    if (whole) {
      pod.editSpec()
          .addNewVolume()
          .withName("data")
          .endVolume()
          .addNewToleration()
          .withKey("any")
          .endToleration()
          .editFirstContainer()
          .addNewEnv()
          .withName("MODE")
          .endEnv()
          .addNewVolumeMount()
          .withName("data")
          .endVolumeMount()
          .withNewReadinessProbe()
          .endReadinessProbe()
          .endContainer()
          .endSpec();
    }
    return pod.build();
  }

  @Test
  void keepWhereTheyRunAndWhatTheyMayUse() {
    Pod pod = pod(true);

    UnitPods.trim(pod);

    assertThat(pod).isEqualTo(pod(false));
  }

  @Test
  void mayLackEverything() {
    var pod = new Pod();

    UnitPods.trim(pod);

    assertThat(pod).isEqualTo(new Pod());
  }
}
