package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.RelatedObjects;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.planner.LifecyclePlanner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestartTest {
  @Test
  void saysWhyTheRolloutOfAReadySetWaits() {
    String status =
        "status={conditions: [{type: Ready, status: '%s'}, {type: Progressing, status: 'True', reason: RollingOut, message: db-1 is needed}]}";
    Target held = set(TestManifests.set(status.formatted("True")), "db-0");
    Target unready = set(TestManifests.set(status.formatted("False")), "db-0");
    Restart restart = Restart.of(held, false);

    assertThat(restart.checkProgress(held).message())
        .endsWith("The rollout is waiting: db-1 is needed");
    assertThat(restart.checkProgress(unready).message()).isEqualTo("0 of 3 restarted");
  }

  @Test
  void restartsASetReplicasFirst() {
    Restart restart = Restart.of(set(TestManifests.set(), "db-2"), false);

    assertThat(restart.units()).containsExactly("db-1", "db-0", "db-2");
  }

  @Test
  void isDoneWhenEachPodIsAnotherAndReady() {
    Target before = set(TestManifests.set(), "db-0");
    Restart restart = Restart.of(before, false);

    assertThat(restart.checkProgress(before).done()).isFalse();
    assertThat(restart.checkProgress(before).message()).isEqualTo("0 of 3 restarted");
    var oneAway = with(before, List.of(pod(0, "a", true), pod(1, "a", true)));
    assertThat(restart.checkProgress(oneAway).message())
        .isEqualTo("0 of 3 restarted, db-2 in progress");
    var oneBack = with(before, List.of(pod(0, "a", true), pod(1, "b", false), pod(2, "b", true)));
    assertThat(restart.checkProgress(oneBack).message())
        .isEqualTo("1 of 3 restarted, db-1 in progress");
    var all = with(before, List.of(pod(0, "b", true), pod(1, "b", true), pod(2, "b", true)));
    assertThat(restart.checkProgress(all).done()).isTrue();
  }

  @Test
  void leavesUnitsBelowThePartitionAlone() {
    UnitSet set = TestManifests.set("spec/updateStrategy={rollingUpdate: {partition: 2}}");

    assertThat(Restart.of(set(set, "db-0"), false).units()).containsExactly("db-2");
  }

  @Test
  void saysThatAStoppedUnitStaysStopped() {
    Unit stopped =
        TestManifests.unit(
            "kind: Unit\nmetadata: {name: db-0, namespace: demo}\nspec: {startup: false}");
    var target =
        new Target(
            "demo", "db", Optional.of(TestManifests.set()), true, List.of(stopped), List.of(), "");

    assertThat(
            LifecyclePlanner.restart(target, Restart.of(target, false), Instant.EPOCH)
                .warningsWithoutCommands())
        .containsExactly("db-0 is stopped. Its Pod is replaced, and it stays stopped.");
  }

  @Test
  void refusesWhatWouldNotHappen() {
    refuses(
        "spec/pause=true",
        "UnitSet db is paused, so it would not restart. Resume it first: upm resume db");
    refuses(
        "spec/updateStrategy={type: OnDelete}",
        "Restart its units one by one, in this order: upm restart db-2, upm restart db-1");
    refuses("spec/updateStrategy={rollingUpdate: {partition: 3}}", "is 3, so no unit would be");
  }

  @Test
  void restartsNoUnitThatItsClusterNeedsUnlessForced() {
    Target all = set(TestManifests.set(), "db-0");
    var needed =
        new Target(
            "demo",
            "db-2",
            all.set(),
            false,
            all.units(),
            all.pods(),
            "db-0",
            Optional.of("it has the only copy"),
            BlockedCommits.NONE);

    assertThatThrownBy(() -> Restart.of(needed, false))
        .hasMessageContaining("only be restarted with --force")
        .hasMessageEndingWith("it has the only copy");
    assertThat(Restart.of(needed, true).units()).containsExactly("db-2");
  }

  @Test
  void restartsNoReadyUnitWhileItsTopologyCannotBeObservedUnlessForced() {
    String failed = "{type: TopologyReady, status: 'False'}";
    Target unobserved = spareUnit("Ready", failed);

    assertThatThrownBy(() -> Restart.of(unobserved, false))
        .hasMessageContainingAll("--force", "can't be observed", "upm status db -n demo")
        .isInstanceOfSatisfying(
            ViewException.class, e -> assertThat(e.apiMessage()).doesNotContain("--", "upm "));
    assertThat(Restart.of(unobserved, true).units()).containsExactly("db-2");
    assertThat(Restart.of(spareUnit("Running", failed), false).units()).containsExactly("db-2");
    Target observed = spareUnit("Ready", failed + ", {type: ResourceReady, status: 'True'}");
    assertThat(Restart.of(observed, false).units()).containsExactly("db-2");
  }

  @Test
  void restartsNoUnitWhileAnotherIsUnavailableUnlessForced() {
    Target whole = set(TestManifests.set(), "db-0");
    Unit away = unit(1, "Running");
    var target =
        new Target(
            "demo",
            "db-2",
            whole.set(),
            false,
            List.of(unit(0, "Ready"), away, unit(2, "Ready")),
            whole.pods(),
            "db-0");

    assertThatThrownBy(() -> Restart.of(target, false))
        .hasMessage(
            "db-1 is not ready, so restarting db-2 would take another unit down."
                + " To restart it anyway, add --force.");
    assertThat(Restart.of(target, true).units()).containsExactly("db-2");
  }

  @Test
  void keepsThePodOfAVolumeWhoseClaimIsBeingDeleted() {
    Target whole = set(TestManifests.set(), "db-0");
    Unit leaving =
        unit(1, "Ready, conditions: [{type: VolumesKept, status: 'False', reason: BeingDeleted}]");
    var units = List.of(unit(0, "Ready"), leaving, unit(2, "Ready"));

    for (boolean asSet : List.of(true, false)) {
      var target =
          new Target(
              "shop", asSet ? "db" : "db-1", whole.set(), asSet, units, whole.pods(), "db-0");
      assertThatThrownBy(() -> Restart.of(target, true))
          .hasMessageStartingWith("a PVC of db-1 is being deleted")
          .hasMessageEndingWith("upm status db -n shop");
    }
  }

  @Test
  void saysWhatAUnitWaitsFor() {
    Target before = set(TestManifests.set(), "db-0");
    Unit waiting = unit(2, "Ready, waitingFor: {predicate: its node has enough memory}");
    var now =
        new Target(
            "demo",
            "db",
            before.set(),
            true,
            List.of(unit(0, "Ready"), unit(1, "Ready"), waiting),
            before.pods(),
            "db-0");

    assertThat(Restart.of(before, false).checkProgress(now).message())
        .isEqualTo("0 of 3 restarted; db-2 is waiting: its node has enough memory");
  }

  private static void refuses(String change, String why) {
    assertThatThrownBy(() -> Restart.of(set(TestManifests.set(change), "db-0"), false))
        .isInstanceOf(ViewException.class)
        .hasMessageContaining(why);
  }

  private static Target set(UnitSet set, String source) {
    return new Target(
        "demo",
        "db",
        Optional.of(set),
        true,
        IntStream.range(0, 3).mapToObj(ordinal -> unit(ordinal, "Ready")).toList(),
        IntStream.range(0, 3).mapToObj(ordinal -> pod(ordinal, "a", true)).toList(),
        source);
  }

  /** Returns db-2, which the last observation didn't need. */
  private static Target spareUnit(String phase, String conditions) {
    String topology =
        """
        kind: Pair
        metadata: {name: db, namespace: demo}
        status: {topology: {db-2: {needed: ''}}, conditions: [%s]}
        """;
    var snapshot =
        new Snapshot(
            Optional.of(TestManifests.set()),
            List.of(unit(0, "Ready"), unit(1, "Ready"), unit(2, phase)),
            List.of(),
            List.of(
                TestManifests.SERIALIZATION.convertValue(
                    TestManifests.tree(topology.formatted(conditions)),
                    GenericKubernetesResource.class)),
            List.of(),
            List.of(),
            Map.of(),
            RelatedObjects.NONE);
    return Target.of(snapshot, "demo", "db-2", /* whole= */ false);
  }

  private static Target with(Target target, List<Pod> pods) {
    return new Target(
        target.namespace(),
        target.name(),
        target.set(),
        target.whole(),
        target.units(),
        pods,
        target.source());
  }

  private static Unit unit(int ordinal, String phase) {
    return TestManifests.unit(
        """
        kind: Unit
        metadata: {name: db-%1$d, namespace: demo, generation: 1}
        spec: {template: {spec: {containers: [{name: acme}]}}}
        status: {observedGeneration: 1, phase: %2$s}
        """
            .formatted(ordinal, phase));
  }

  private static Pod pod(int ordinal, String uid, boolean ready) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("db-" + ordinal)
        .withUid(uid + ordinal)
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready ? "True" : "False")
        .endCondition()
        .endStatus()
        .build();
  }
}
