package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Names;
import io.upm.api.StorageSpec;
import io.upm.api.UnitSet;
import io.upm.operations.Snapshot;
import io.upm.operations.Snapshots;
import io.upm.operations.ViewException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SetChangeProgressTest {
  private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

  @Test
  void aChangeIsDoneOnlyOnceTheRuntimeHasObservedIt() {
    Snapshot snapshot = Snapshots.healthy();
    assertThat(SetChangeProgress.isDone(snapshot)).isTrue();

    snapshot.units().getFirst().getMetadata().setGeneration(99L);
    assertThat(SetChangeProgress.isDone(snapshot)).isFalse();
    assertThat(SetChangeProgress.isDone(Snapshots.crashed())).isFalse();
  }

  @Test
  void aVolumeThatHasNotGrownYetIsAwaited() {
    Snapshot snapshot = Snapshots.healthy();
    UnitSet set = snapshot.set().orElseThrow();
    set.setSpec(
        set.getSpec().toBuilder()
            .storages(List.of(new StorageSpec("data", "/d", "20Gi", null)))
            .build());

    assertThat(SetChangeProgress.isDone(snapshot)).isFalse();
  }

  @Test
  void neverAdvisesToStartTheSourceOfAMove() {
    UnitSet set = Snapshots.healthy().set().orElseThrow();
    set.setSpec(set.getSpec().toBuilder().hibernate(true).build());
    assertThat(SetChangeProgress.holdsChanges(set, List.of()).orElseThrow().command())
        .contains("upm start");

    set.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_MOVED_TO, "west/shop"));

    assertThat(SetChangeProgress.holdsChanges(set, List.of()).orElseThrow().toString())
        .contains("west/shop")
        .doesNotContain("upm start");
  }

  @Test
  void aRefusedParameterEndsTheWait() {
    assertThatThrownBy(() -> SetChangeProgress.isDone(Snapshots.incident("refused-parameter")))
        .isInstanceOf(ViewException.class)
        .hasMessageContaining("can't apply its spec");
  }

  @Test
  void progressHidesNewProblemsAndNeverGoesBack() {
    var messages = new WaitMessages("orders");
    Snapshot unready = Snapshots.of(Snapshots.set("set-unready.yaml"));

    assertThat(messages.next(Snapshots.healthy(), LONG_AGO)).isEqualTo("orders has 2 of 2 ready");
    assertThat(messages.next(unready, LONG_AGO)).isEmpty();
    assertThat(messages.next(unready, Instant.parse("2040-01-01T00:00:00Z")))
        .startsWith("orders has 2 of 2 ready; UnitSet orders");
  }

  @Test
  void aDeletionSaysWhetherTheDataIsKept() {
    List<String> claims = List.of("orders-0-data");

    SetDeletion keeping =
        SetDeletion.of(
            Snapshots.attached(),
            /* others= */ List.of(),
            claims,
            /* deleteVolumes= */ false,
            /* obstacleToFlush= */ Optional.empty(),
            _ -> Optional.empty());
    assertThat(keeping.kept())
        .anyMatch(line -> line.contains("orders-0-data"))
        .anyMatch(line -> line.contains("DatabaseUser"));
    assertThat(keeping.deleted()).noneMatch(line -> line.contains("DATA"));

    SetDeletion losing =
        SetDeletion.of(
            Snapshots.attached(),
            /* others= */ List.of(),
            claims,
            /* deleteVolumes= */ true,
            /* obstacleToFlush= */ Optional.empty(),
            _ -> Optional.empty());
    assertThat(losing.deleted()).contains("ALL DATA, in the PVCs orders-0-data.");
  }

  @Test
  void aSwitchoverChoosesTheUnfencedReadyReplicaWithTheSmallestLag() {
    String topology =
        """
        metadata: {name: db, namespace: shop}
        spec:
          source: {name: db-0}
          replica: [{name: db-1}, {name: db-2}, {name: db-3, isolated: true}, {name: db-4}]
        status:
          source: db-0
          topology:
            db-0: {ready: true}
            db-1: {ready: true, lagSeconds: 9}
            db-2: {ready: true, lagSeconds: 1}
            db-3: {ready: true, lagSeconds: 0}
            db-4: {ready: false, lagSeconds: 0}
        """;

    assertThat(bestTarget(topology)).isEqualTo("db-2");
    assertThatThrownBy(() -> bestTarget(topology.replace("true, lag", "false, lag")))
        .hasMessageContaining("no ready replica");
  }

  private static String bestTarget(String yaml) {
    return new TopologyProgress(
            Serialization.unmarshal(yaml, GenericKubernetesResource.class), List.of(), List.of())
        .bestSwitchoverTarget();
  }
}
