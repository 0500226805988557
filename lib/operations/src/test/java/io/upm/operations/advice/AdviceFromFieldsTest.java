package io.upm.operations.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that hints depend on status fields, not on the wording of messages. */
class AdviceFromFieldsTest {

  @Test
  void doesNotAdviseKeepingAVolumeThatUpmReplaces() {
    assertThat(
            advice(
                """
                persistentVolumeClaim: [{name: c-0, volumeName: v-0, phase: Terminating}]
                conditions: [{type: VolumesKept, status: "False", reason: Replacing, message: x}]
                """))
        .singleElement()
        .asString()
        .startsWith("Wait a moment");
  }

  @Test
  void keepsTheVolumesOfAllDeletedClaims() {
    assertThat(
            advice(
                """
                persistentVolumeClaim:
                - {name: c-0, volumeName: v-0, phase: Terminating}
                - {name: c-1, volumeName: v-1, phase: Bound}
                - {name: c-2, phase: Terminating}
                conditions: [{type: VolumesKept, status: "False", reason: BeingDeleted, message: x}]
                """))
        .singleElement()
        .asString()
        .contains(
            "wait --for=delete pvc/c-0 pvc/c-2 --timeout=5m; kubectl patch pv v-0 --type json");
  }

  @Test
  void advisesDeletingThePodIfNoDeletedClaimHasAVolume() {
    assertThat(
            advice(
                """
                persistentVolumeClaim: [{name: c-0, phase: Terminating}]
                conditions: [{type: VolumesKept, status: "False", reason: BeingDeleted, message: x}]
                """))
        .singleElement()
        .asString()
        .contains("No data will be lost", "delete pod orders-1");
  }

  @ParameterizedTest
  @CsvSource({
    "EngineKilled,       Crashed, spec.resources.limits.memory",
    "VolumeAccessDenied, Blocked, make the engine's user the owner",
    "OfANewerRuntime,    Blocked, upm logs orders-1"
  })
  void followsTheFailureCause(String cause, String reason, String expected) {
    assertThat(
            advice(
                """
                failureCause: %s
                conditions: [{type: EngineRunning, status: "False", reason: %s, message: x}]
                """
                    .formatted(cause, reason)))
        .singleElement()
        .asString()
        .contains(expected);
  }

  @Test
  void listsTheStorageClassesIfOneIsMissing() {
    assertThat(
            advice(
                """
                failureCause: StorageClassMissing
                conditions:
                - {type: Ready, status: "False", reason: AgentNotConnected, message: x}
                - {type: AgentConnected, status: "False", reason: PodNotRunning, message: x}
                """))
        .singleElement()
        .asString()
        .contains("kubectl get storageclass");
  }

  @Test
  void doesNotBlameParametersForALimitRange() {
    assertThat(
            advice(
                """
                failureCause: LimitRangeTooLow
                conditions:
                - {type: EngineRunning, status: "False", reason: Blocked, message: x}
                - {type: ConfigApplied, status: "False", reason: Refused, message: x}
                """))
        .containsExactly("Correct the field named above: kubectl -n shop edit unit orders-1");
  }

  @Test
  void rollsBackThePluginThatStatusNames() {
    UnitSet set =
        Serialization.unmarshal(
            "metadata: {name: orders, namespace: shop}\nstatus: {pluginId: acme}", UnitSet.class);

    assertThat(HintSelector.hintFor(Subject.of(set), "Degraded", "PluginFault", "x"))
        .endsWith("upm plugin rollback acme");
  }

  private static List<String> advice(String status) {
    Unit unit =
        Serialization.unmarshal(
            "metadata: {name: orders-1, namespace: shop}\nstatus:\n" + status.indent(2),
            Unit.class);
    return ProblemFinder.inConditions(Subject.of(unit), unit.getStatus().conditions(), false)
        .stream()
        .map(Concern::advice)
        .toList();
  }
}
