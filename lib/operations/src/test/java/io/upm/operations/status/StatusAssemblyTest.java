package io.upm.operations.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.Conditions;
import io.upm.api.LackingDefault;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.operations.Fields;
import io.upm.operations.RelatedObjects;
import io.upm.operations.Snapshot;
import io.upm.operations.Snapshots;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.StatusView.ServiceRow;
import io.upm.operations.StatusView.UnitRow;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.TopologyProgress;
import io.upm.operations.planner.TopologyPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusAssemblyTest {
  @Test
  void showsTheRunningVersionAndAPastOomKillWithoutAProblem() {
    StatusView view = StatusAssembly.assemble(Snapshots.afterOomKill());

    assertThat(view.subject().runningVersion()).isEqualTo("8.0.36");
    assertThat(view.warnings()).containsExactly("Unit orders-0 ran out of memory.");
    assertThat(view.warningRemedies()).containsExactly(List.of(StatusRemedy.run("resize")));
    assertThat(view.healthy()).isTrue();
  }

  @Test
  void statusAndASwitchoversPlanShowThePluginsWarning() {
    Snapshot snapshot = Snapshots.healthy();
    var topology = snapshot.topologies().getFirst();
    topology
        .<Map<String, Object>>get("status")
        .put(
            "conditions", List.of(Map.of("type", "Warning", "status", "True", "message", "Lost.")));
    topology.setAdditionalProperty(
        "spec",
        Map.of(
            "source", Map.of("name", "orders-0"), "replica", List.of(Map.of("name", "orders-1"))));
    var planner =
        new TopologyPlanner(
            new ResourceDefinitionContext.Builder().withKind(topology.getKind()).build(),
            new TopologyProgress(topology, List.of("orders-0"), List.of()));

    StatusView view = StatusAssembly.assemble(snapshot);

    assertThat(view.warnings()).containsExactly("Lost.");
    assertThat(view.healthy()).isTrue();
    assertThat(planner.switchover("orders-1", snapshot.set()).warnings()).contains("Lost.");

    topology
        .<Map<String, Object>>get("status")
        .put("topology", Map.of("orders-0", Map.of("unreplicated", "Rows.")));
    assertThatThrownBy(() -> planner.switchover("orders-1", snapshot.set())).hasMessage("Rows.");
    snapshot
        .set()
        .orElseThrow()
        .getMetadata()
        .setAnnotations(Map.of("upm.io/omit", "unlogged-rows"));
    assertThat(planner.switchoverObstacle(snapshot.set())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "none,                 Pending, Wait for Backup first",
    "none,                 Running, Wait for Backup first",
    "none,                 Failed,  Follow the instructions",
    "2026-03-01T11:00:00Z, Running, Follow the instructions"
  })
  void advisesWaitingForAFirstBackupThatIsInProgress(String oldest, String phase, String advice) {
    Snapshot warned = Snapshots.withEngineWarning();
    warned
        .units()
        .getLast()
        .setStatus(
            Serialization.unmarshal(
                """
                conditions:
                - {type: Healthy, status: "False", reason: NeedsAttention, message: x}
                - {type: RestorableUntil, status: "True", message: backup oldest=%s}
                """
                    .formatted(oldest),
                UnitStatus.class));
    Backup backup =
        Serialization.unmarshal(
            """
            metadata: {name: first, creationTimestamp: "2026-03-01T11:59:00Z"}
            spec: {unitSet: orders, type: engine, action: physical-backup}
            status: {phase: %s}
            """
                .formatted(phase),
            Backup.class);

    assertThat(StatusAssembly.assemble(Snapshots.withBackup(warned, backup)).concerns())
        .singleElement()
        .satisfies(concern -> assertThat(concern.advice()).startsWith(advice));
  }

  @Test
  void healthySetHasNoConcerns() {
    StatusView view = StatusAssembly.assemble(Snapshots.healthy());

    assertThat(view.concerns()).isEmpty();
    assertThat(view.healthy()).isTrue();
    assertThat(view.subject())
        .isEqualTo(
            new StatusView.Subject(
                "UnitSet",
                "shop",
                "orders",
                true,
                "engine",
                "8.0.33",
                "semi_sync",
                2,
                2,
                false,
                "",
                "",
                ""));
  }

  @Test
  void unitsComeInOrderWithWhatTheirTopologyObserved() {
    StatusView view = StatusAssembly.assemble(Snapshots.healthy());

    assertThat(view.units())
        .extracting(UnitRow::name, UnitRow::role, UnitRow::lagSeconds, UnitRow::position)
        .containsExactly(
            tuple("orders-0", "Source", null, "1-90"), tuple("orders-1", "Replica", 2L, "1-88"));
    UnitRow second = view.units().get(1);
    assertThat(second.restarts()).isEqualTo(3);
    assertThat(second.plugin()).isEqualTo("engine@0.1.0");
    assertThat(second.volumes()).containsExactly(new StatusView.VolumeRow("data", "10Gi", "Bound"));
  }

  @Test
  void servicesAreThoseOfTheSetItsUnitsAndItsTopologyByRoleFirst() {
    StatusView view = StatusAssembly.assemble(Snapshots.healthy());

    assertThat(view.services())
        .containsExactly(
            new ServiceRow(
                "orders-readwrite",
                "ClusterIP",
                "10.80.0.11:3306",
                "orders-readwrite.shop.svc:3306",
                "",
                List.of("orders-0")),
            new ServiceRow(
                "orders-readonly",
                "NodePort",
                "10.80.0.12:3306, node port 30306",
                "orders-readonly.shop.svc:3306, node port 30306",
                "",
                List.of("orders-1")),
            new ServiceRow(
                "orders-1-svc",
                "ClusterIP",
                "10.80.0.13:3306",
                "orders-1-svc.shop.svc:3306",
                "orders-1",
                List.of("192.0.2.77")),
            new ServiceRow(
                "orders-headless-svc",
                "ClusterIP",
                "orders-headless-svc.shop:3306",
                "orders-headless-svc.shop.svc:3306",
                "",
                List.of()));
  }

  @Test
  void aFencedUnitIsReportedWithTheWayBack() {
    Snapshot snapshot = Snapshots.healthy();
    snapshot
        .topologies()
        .getFirst()
        .setAdditionalProperty(
            "spec", Map.of("replica", List.of(Map.of("name", "orders-1", "isolated", true))));
    StatusView view = StatusAssembly.assemble(snapshot);

    assertThat(view.warnings())
        .contains("orders-1 is fenced. To unfence it, run: upm unfence orders-1 -n shop");
    assertThat(view.warningRemedies())
        .contains(List.of(StatusRemedy.run("unfence").with("unit", "orders-1")));
    assertThat(view.units().getLast().state()).isEqualTo("fenced");
    assertThat(view.healthy()).as("somebody wants it so").isTrue();
  }

  @Test
  void aCrashedUnitIsReportedOnceWithItsCause() {
    StatusView view = StatusAssembly.assemble(Snapshots.crashed());

    assertThat(view.concerns())
        .extracting(Concern::about, Concern::condition, Concern::reason)
        .containsExactly(
            tuple("Unit orders-1", "EngineRunning=False", "Crashed"),
            tuple("Replication orders", Concern.WAITING, "orders-1 is reachable"));
    assertThat(view.concerns().getFirst().advice()).contains("upm logs orders-1 -n shop");
    assertThat(view.units().get(1).state()).isEqualTo("crashed");
  }

  @Test
  void saysWhatTheKubeletSaysInEventsOnly() {
    Snapshot snapshot = Snapshots.crashed();
    reason(snapshot, "AgentConnected", "NoPod");
    Conditions.find(snapshot.units().get(1).getStatus().conditions(), "AgentConnected")
        .orElseThrow()
        .setStatus("False");
    var warned = Snapshots.warned(snapshot, Map.of("orders-1", "configmap \"c\" not found"));

    assertThat(StatusAssembly.assemble(warned).concerns())
        .anySatisfy(concern -> {
          assertThat(concern.message()).isEqualTo("configmap \"c\" not found");
          assertThat(concern.advice()).startsWith("Create configmap c, or refer to another one");
        });
  }

  @Test
  void whatATopologyWaitsForComesWithDeadlineAndAdvice() {
    Snapshot snapshot = Snapshots.crashed();
    waiting(snapshot).put("predicate", "somebody answers");
    Concern waiting = StatusAssembly.assemble(snapshot).concerns().get(1);

    assertThat(waiting.since()).isEqualTo(Instant.parse("2026-03-01T11:59:30Z"));
    assertThat(waiting.deadline()).isEqualTo(Instant.parse("2026-03-01T12:04:30Z"));
    assertThat(waiting.advice()).isEqualTo("Start orders-1, or remove it from the set.");
  }

  @Test
  void nobodyIsAdvisedToGiveUpWhatAStartingUnitMayHave() {
    String loss = "upm promote --to orders-0 --accept-data-loss";
    Snapshot snapshot = Snapshots.crashed();
    waiting(snapshot).put("unblock", loss);

    String typed = "upm promote orders --to orders-0 --accept-data-loss -n shop";
    assertThat(StatusAssembly.assemble(snapshot).concerns().get(1).advice()).isEqualTo(typed);

    reason(snapshot, "Ready", "EngineNotReady");
    reason(snapshot, "EngineRunning", "Starting");
    assertThat(StatusAssembly.assemble(snapshot).concerns())
        .allSatisfy(concern -> assertThat(concern.advice()).doesNotContain("--accept-data-loss"));

    Conditions.find(snapshot.set().orElseThrow().getStatus().conditions(), "Degraded")
        .orElseThrow()
        .setStatus("True");
    assertThat(StatusAssembly.assemble(snapshot).concerns())
        .as("it has been starting for too long")
        .anySatisfy(concern -> assertThat(concern.advice()).isEqualTo(typed));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> waiting(Snapshot snapshot) {
    return (Map<String, Object>)
        Objects.requireNonNull(Fields.at(snapshot.topologies().getFirst(), "status", "waitingFor"));
  }

  private static void reason(Snapshot snapshot, String condition, String reason) {
    Conditions.find(snapshot.units().get(1).getStatus().conditions(), condition)
        .orElseThrow()
        .setReason(reason);
  }

  @Test
  void aSetThatTheRuntimeHasNotSeenIsNotReady() {
    var set = Snapshots.set("set.yaml");
    set.getMetadata().setGeneration(3L);

    StatusView view = StatusAssembly.assemble(Snapshots.of(set));

    assertThat(view.healthy()).isFalse();
    assertThat(view.concerns())
        .singleElement()
        .satisfies(concern ->
            assertThat(concern.reason())
                .isEqualTo("the UPM runtime has processed generation 3 of the spec"));
  }

  @Test
  void aSetWithoutStatusIsNotReady() {
    var set = Snapshots.set("set.yaml");
    set.setStatus(null);

    StatusView view = StatusAssembly.assemble(Snapshots.of(set));

    assertThat(view.subject().ready()).isFalse();
    assertThat(view.concerns()).hasSize(1);
  }

  @Test
  void aTopologyWithoutUnitsIsShownByItself() {
    StatusView view = StatusAssembly.assemble(Snapshots.external());

    assertThat(view.healthy()).isTrue();
    assertThat(view.subject().kind()).isEqualTo("Replication");
    assertThat(view.units())
        .extracting(UnitRow::name, UnitRow::role, UnitRow::node)
        .containsExactly(
            tuple("db1", "Source", "192.0.2.11:3306"), tuple("db2", "Replica", "192.0.2.12:3306"));
  }

  @Test
  void aUserThatWaitsIsReportedAndHidesNothing() {
    StatusView view = StatusAssembly.assemble(Snapshots.attached());

    assertThat(view.declared())
        .containsExactly(new StatusView.DeclaredRow("DatabaseUser", "reader", "app", false));
    assertThat(view.concerns())
        .extracting(Concern::about, Concern::condition, Concern::reason)
        .containsExactly(tuple("DatabaseUser reader", "Ready=False", "Waiting"));
    assertThat(view.subject().ready()).isTrue();
  }

  @Test
  void ofCallsThoseThatHaveNotEndedAreShown() {
    StatusView view = StatusAssembly.assemble(Snapshots.attached());

    assertThat(view.calls())
        .containsExactly(
            new StatusView.CallRow(
                "orders-0-dump", "orders-0", "logical-backup", true, 40, 9L, "dumping tables"),
            new StatusView.CallRow("orders-0-next", "orders-0", "verify", false, null, null, ""));
  }

  @Test
  void nothingFoundIsNothingToShow() {
    var empty =
        new Snapshot(
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            RelatedObjects.NONE);

    assertThatIllegalArgumentException().isThrownBy(() -> StatusAssembly.assemble(empty));
  }

  @Test
  void anUnstatedEncryptionIsAProblemThatNoWaitClears() {
    BackupStore store =
        Serialization.unmarshal(
            """
            metadata: {name: s3, namespace: shop}
            status:
              conditions:
                - {type: Encrypted, status: "False", reason: NotChosen, message: Set it.}
                - {type: Authenticated, status: "False", reason: NotEncrypted, message: It can't be.}
            """,
            BackupStore.class);

    Snapshot well = Snapshots.healthy();
    var related =
        new RelatedObjects(
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(store),
            Optional.empty());

    StatusView view =
        StatusAssembly.assemble(
            new Snapshot(
                well.set(),
                well.units(),
                well.pods(),
                well.topologies(),
                well.services(),
                well.slices(),
                well.warnings(),
                related));

    assertThat(view.concerns()).extracting(Concern::condition).containsExactly("Encrypted=False");
    assertThat(view.healthy()).isFalse();
    assertThat(view.readyDespiteWarnings()).isTrue();
  }

  @Test
  void aBackupWithoutSomeRowsIsAProblemUntilTheSetNamesTheirKind() {
    Backup backup =
        Serialization.unmarshal(
            """
            metadata: {name: night, namespace: shop, creationTimestamp: "2026-11-22T02:00:00Z"}
            spec: {unitSet: orders, type: mysql, action: physical-backup}
            status:
              phase: Succeeded
              completionTime: "2026-11-22T02:01:00Z"
              values: {emptyMemoryTables: "1", emptyTableNames: shop.carts}
            """,
            Backup.class);
    Snapshot snapshot = Snapshots.withBackup(Snapshots.healthy(), backup);
    var metadata = snapshot.set().orElseThrow().getMetadata();
    metadata.setAnnotations(Map.of("upm.io/omit", "other"));

    StatusView view = StatusAssembly.assemble(snapshot);

    assertThat(view.concerns())
        .extracting(Concern::message)
        .containsExactly(
            "A restore of the newest backup, night, would lack the rows of 1 MEMORY table (shop.carts).");
    assertThat(view.concerns().getFirst().advice()).endsWith(" upm.io/omit=other,memory-rows");
    assertThat(view.readyDespiteWarnings()).isTrue();

    metadata.setAnnotations(Map.of("upm.io/omit", "other, memory-rows"));
    assertThat(StatusAssembly.assemble(snapshot).concerns()).isEmpty();
  }

  @Test
  void warnsOfABucketsHarmfulRulesOnly() {
    BackupStore store =
        Serialization.unmarshal(
            """
            metadata: {name: s3}
            status:
              conditions:
                - {type: Overwritable, status: "False", message: It is write-once.}
                - {type: LifecycleSafe, status: Unknown, message: No rule is known.}
                - {type: Versioned, status: "False", message: Versioning is off.}
            """,
            BackupStore.class);

    assertThat(StatusAssembly.assemble(Snapshots.attachedWith(List.of(store))).warnings())
        .containsExactly("BackupStore s3: It is write-once.");
  }

  @Test
  void aServiceShowsItsTlsPort() {
    Snapshot snapshot = Snapshots.healthy();
    for (Service service : snapshot.services()) {
      service
          .getSpec()
          .setPorts(
              List.of(
                  new ServicePortBuilder().withName("db").withPort(6379).build(),
                  new ServicePortBuilder().withName("db-tls").withPort(6380).build()));
    }

    assertThat(StatusAssembly.assemble(snapshot).services().getFirst().dnsAddress())
        .endsWith(":6379, TLS port 6380");
  }

  @ParameterizedTest
  @CsvSource({
    "Restart, upm restart orders, upm stop",
    "StopAndStart, upm stop orders, upm restart"
  })
  void anAdoptedDefaultAsksOnlyForItsRemainingStep(String step, String right, String wrong) {
    Snapshot snapshot = Snapshots.healthy();
    UnitSet set = snapshot.set().orElseThrow();
    set.setStatus(
        set.getStatus()
            .withLackingDefaults(List.of(new LackingDefault("NodeTls", true, true, step, "x")))
            .withCondition(
                new ConditionBuilder()
                    .withType("UnsafeDefaults")
                    .withStatus("True")
                    .withReason("NodeTls")
                    .withMessage("NodeTls: x")
                    .build()));
    snapshot
        .units()
        .getLast()
        .setStatus(
            Serialization.unmarshal(
                "conditions: [{type: ConfigApplied, status: 'False', reason: RestartNeeded, message: x}]",
                UnitStatus.class));

    assertThat(StatusAssembly.assemble(snapshot).concerns())
        .filteredOn(concern -> concern.condition().matches("(UnsafeDefaults|ConfigApplied)=.*"))
        .hasSize(2)
        .allSatisfy(concern -> assertThat(concern.advice()).doesNotContain(wrong, "adopt-defaults"))
        .anySatisfy(concern -> assertThat(concern.advice()).contains(right));
    assertThat(SetChangeProgress.restartNotice(snapshot).orElseThrow()).contains(right);
  }
}
