package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.TestManifests;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnitPodTest {
  private static final String POD =
      """
      metadata: {name: db-0}
      spec:
        tolerations:
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
          - {key: for, value: databases}
      status: {conditions: [{type: Ready, status: 'True'}]}
      """;

  private static final String NODE = "{metadata: {name: worker}, spec: {}}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/unschedulable=true",
        "spec/taints=[{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]",
        "spec/taints=[{key: node.kubernetes.io/not-ready, effect: NoSchedule}]",
        "spec/taints=[{key: for, value: web, effect: NoSchedule}]",
        "spec/taints=[{key: autoscaler/disrupted, value: '1', effect: NoExecute}]"
      })
  void leavesANodeThatIsBeingEmptied(String change) {
    assertThat(on(change).nodeInService()).isFalse();
    assertThat(UnitPod.of(pod(), Optional.empty()).nodeInService()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/unschedulable=false",
        "spec/taints=[{key: for, value: databases, effect: NoSchedule}]",
        "spec/taints=[{key: node.kubernetes.io/not-ready, effect: NoExecute}]",
        "spec/taints=[{key: crowded, effect: PreferNoSchedule}]"
      })
  void staysOnAnyOther(String change) {
    assertThat(on(change).nodeInService()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "metadata/generation=1, true",
    "status/conditions/0/status=Unknown, false",
    "status/conditions=[], false",
    "status=, false",
    "metadata/deletionTimestamp=2026-12-24T10:00:00Z, false"
  })
  void isReadyWhenKubernetesSaysSo(String change, boolean ready) {
    assertThat(UnitPod.of(pod(change), Optional.empty()).ready()).isEqualTo(ready);
  }

  @Test
  void knowsByWhenItIsEvicted() {
    String deadline = "metadata/annotations={upm.io/evicted-by: '%s'}";

    assertThat(UnitPod.of(pod(deadline.formatted("2026-12-24T10:00:00Z")), Optional.empty()))
        .extracting(UnitPod::deadline)
        .isEqualTo(Optional.of(Instant.parse("2026-12-24T10:00:00Z")));
    assertThat(UnitPod.of(pod(deadline.formatted("soon")), Optional.empty()).deadline()).isEmpty();
    assertThat(UnitPod.of(pod(), Optional.empty()).deadline()).isEmpty();
  }

  private static UnitPod on(String change) {
    return UnitPod.of(
        pod(),
        Optional.of(
            TestManifests.SERIALIZATION.convertValue(
                TestManifests.tree(NODE, change), Node.class)));
  }

  private static Pod pod(String... changes) {
    return TestManifests.SERIALIZATION.convertValue(TestManifests.tree(POD, changes), Pod.class);
  }
}
