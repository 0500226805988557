package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedStandbys;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.hub.workflows.definition.WorkflowParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs each built-in workflow with a fault before and after each write to the store, the audit log
 * and the cluster. Whoever works on the run meets the fault at the first boundary that nobody has
 * met it at, so one run passes through all of them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunFaultsIT {
  private static final String ORDERS = "'cluster':'local','project':'shop','name':'orders'";
  private static final String SETS = "/clusters/local/projects/shop/unitsets";

  private static final String TO_SANDBOX =
      "{" + ORDERS + ",'targetCluster':'remote','targetProject':'sandbox'%s}";

  /** The file move-database of 0.2.0, which stored runs and users' copies still have. */
  private static final String RELEASED_MOVE = "released-move-database";

  private static final List<String> TARGET_CREATION =
      List.of(
          "POST sandbox/secrets/orders-reader-password",
          "POST sandbox/secrets/orders-secret",
          "POST sandbox/secrets/orders-shop-owner-password",
          "POST sandbox/unitsets/orders",
          "POST sandbox/databaseusers/orders-reader",
          "POST sandbox/databases/orders-shop");

  enum Failure {
    /** The replica dies, and another one takes over. */
    KILL,
    /** The request or its answer is lost, and the same replica goes on. */
    LOST_CONNECTION,
    /** The replica stalls while another one takes over, and then goes on as if nothing happened. */
    ZOMBIE
  }

  /**
   * @param writes all that must reach the API server, in order; N and HASH stand for what varies
   */
  record Scenario(String workflow, String parameters, List<String> actions, List<String> writes) {
    @Override
    public String toString() {
      return workflow + " " + actions;
    }
  }

  private static final List<Scenario> SCENARIOS =
      List.of(
          new Scenario(
              "restart",
              "{" + ORDERS + "}",
              List.of("operation.restart"),
              List.of("PATCH shop/unitsets/orders")),
          change(
              "'method':'POST','path':'%s/orders/operations','body':{'operation':'action:rebuild-indexes'}",
              "operation.rebuild-indexes", "POST shop/grpccalls/orders-runN-change-HASH"),
          change(
              "'method':'POST','path':'%s/orders/operations','body':{'operation':'fence','parameters':{'unit':'orders-2'}}",
              "operation.fence", "PATCH shop/postgresreplications/orders"),
          change(
              "'method':'DELETE','path':'%s/orders/database-users/orders-reader'",
              "database-user.delete", "DELETE shop/databaseusers/orders-reader"),
          new Scenario(
              WorkflowCatalog.CHANGE,
              "{'method':'POST','path':'/clusters/local/projects/shop/backup-stores','body':{'name':'second','bucket':'second','encryption':'none','accessKey':'an-access-key','secretKey':'a-secret-key'}}",
              List.of("backup-store.create"),
              List.of("POST shop/secrets/second-store", "POST shop/backupstores/second")),
          new Scenario(
              "upgrade-engine",
              "{" + ORDERS + ",'version':'17.11'}",
              List.of("backup.create", "operation.upgrade"),
              List.of(
                  "POST shop/backups/orders-runN-verified-backup-HASH",
                  "PATCH shop/unitsets/orders")),
          new Scenario(
              "restore-database",
              "{" + ORDERS + ",'newName':'orders-copy'}",
              List.of("unitset.restore"),
              List.of("POST shop/unitsets/orders-copy")),
          new Scenario(
              "start-database",
              "{" + ORDERS + "}",
              List.of("operation.start"),
              List.of(
                  "PATCH shop/units/orders-1",
                  "PATCH shop/units/orders-0",
                  "PATCH shop/units/orders-2")),
          new Scenario(
              "delete-database",
              "{'cluster':'local','project':'shop','name':'sessions'}",
              List.of("unitset.delete"),
              List.of("DELETE shop/unitsets/sessions")),
          new Scenario(
              "upgrade-plugin",
              "{'cluster':'local','plugin':'etcd','version':'1.1.0'}",
              List.of("plugin.upgrade"),
              List.of("PATCH plugins/etcd")),
          new Scenario(
              "switch-over-to-standby",
              TO_SANDBOX.formatted(""),
              List.of("switchover.demote", "switchover.promote"),
              List.of("PATCH shop/unitsets/orders", "PATCH sandbox/unitsets/orders")),
          new Scenario(
              "move-database",
              TO_SANDBOX.formatted(""),
              List.of(
                  "move.back-up",
                  "move.create",
                  "move.create",
                  "switchover.demote",
                  "switchover.promote",
                  "move.retire"),
              Stream.of(
                      List.of("POST shop/backups/orders-runN-backup-HASH"),
                      TARGET_CREATION,
                      List.of(
                          "PATCH shop/unitsets/orders",
                          "PATCH sandbox/unitsets/orders",
                          "PATCH shop/unitsets/orders"))
                  .flatMap(List::stream)
                  .toList()),
          moveByRestore("move-database", TO_SANDBOX.formatted(",'method':'restore'")),
          moveByRestore(RELEASED_MOVE, TO_SANDBOX.formatted("")));

  private final RecordedCluster cluster;
  private final RunHarness hub;

  RunFaultsIT(@TempDir Path folder) throws IOException, InterruptedException {
    cluster = RecordedCluster.open();
    allowMoves();
    hub = new RunHarness(cluster, folder);
    hub.catalog.save(
        WorkflowParser.parse(
            Files.readString(Path.of("src/test/resources", RELEASED_MOVE + ".yaml"))
                .replaceFirst("move-database", RELEASED_MOVE),
            hub.routes),
        _ -> {});
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster) {
      hub.close();
    }
  }

  private static Scenario change(String parameters, String action, String write) {
    return new Scenario(
        WorkflowCatalog.CHANGE,
        "{" + parameters.formatted(SETS) + "}",
        List.of(action),
        List.of(write));
  }

  private static Scenario moveByRestore(String workflow, String parameters) {
    return new Scenario(
        workflow,
        parameters,
        Stream.of(
                "back-up test delete-test begin stop-replicas stop-primary finish-archive hibernate create"
                    .split(" ", -1))
            .map(phase -> "move." + phase)
            .toList(),
        Stream.concat(
                Stream.of(
                    "POST shop/backups/orders-runN-backup-HASH",
                    "POST sandbox/unitsets/move-test-N",
                    "DELETE sandbox/unitsets/move-test-N",
                    "PATCH shop/unitsets/orders",
                    "PATCH shop/units/orders-2",
                    "PATCH shop/units/orders-0",
                    "PATCH shop/units/orders-2",
                    "PATCH shop/units/orders-0",
                    "PATCH shop/units/orders-1",
                    "POST shop/grpccalls/orders-runN-finish-archive-HASH",
                    "PATCH shop/unitsets/orders"),
                TARGET_CREATION.stream())
            .toList());
  }

  static Stream<Arguments> cases() {
    // The property selects some of them, such as -Dscenario=move.
    return SCENARIOS.stream()
        .filter(one -> one.toString().matches(".*(" + System.getProperty("scenario", "") + ").*"))
        .flatMap(one -> Arrays.stream(Failure.values()).map(fault -> Arguments.of(one, fault)));
  }

  @Test
  void coversAllBuiltInWorkflows() {
    assertThat(SCENARIOS.stream().map(Scenario::workflow).distinct())
        .containsAll(WorkflowCatalog.BUILT_IN);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void eachWriteHappensOnceAndIsAudited(Scenario scenario, Failure failure) {
    hub.fault = RunHarness.Fault.NONE;
    hub.tickets.events.clear();
    cluster.reset();
    allowMoves();
    if (scenario.workflow().equals("switch-over-to-standby")) {
      new RecordedStandbys(cluster.server()).addStandby();
    }
    if (scenario.workflow().equals("start-database")) {
      cluster
          .server()
          .patch(PlayedOperator.pathOf("shop", "units/orders-2"), "{\"spec\":{\"startup\":false}}")
          .orThrow();
    }
    long ticket = hub.startApproved(scenario.workflow(), scenario.parameters());
    var met = new HashSet<String>();
    var positions = new ArrayList<String>();
    hub.fault =
        boundary -> {
          // A boundary after a write belongs to the position that the write started from.
          if (boundary.startsWith("before")) {
            positions.add(hub.positionOf(ticket));
          }
          if (met.add(positions.getLast() + ": " + boundary)) {
            cause(failure, ticket);
          }
        };

    RunView run = hub.finish(ticket);

    assertThat(run.state()).as(run.message()).isEqualTo(RunState.DONE);
    assertThat(hub.writesOf(ticket))
        .map(write ->
            write.replaceAll("(run|test-)\\d+", "$1N").replaceFirst("(runN.*-)\\w{5}$", "$1HASH"))
        .isEqualTo(scenario.writes());
    assertThat(hub.audited(ticket, "succeeded")).isEqualTo(scenario.actions());
    assertThat(hub.tickets.events)
        .hasSize(
            (int)
                run.steps().stream()
                    .filter(step -> step.kind().equals("notify") && !step.state().equals("skipped"))
                    .count());
    assertThat(hub.tickets.states).containsEntry(ticket, RunState.DONE);
    assertThat(hub.row(ticket).sealed()).isEmpty();
    assertThat(met.stream().filter(boundary -> boundary.contains("before cluster")))
        .hasSizeGreaterThanOrEqualTo(scenario.writes().size());
    assertThat(met.stream().filter(boundary -> boundary.contains("after cluster")))
        .hasSizeGreaterThanOrEqualTo(scenario.writes().size());
    System.out.printf("%s: %d times %s%n", scenario.workflow(), met.size(), failure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"standby", "restore"})
  void aMoveProtectsItsTargetOnlyOnceThatHasTheData(String method) {
    hub.fault = RunHarness.Fault.NONE;
    hub.writes.clear();
    cluster.reset();
    allowMoves();
    cluster
        .server()
        .patch(
            PlayedOperator.pathOf("shop", "unitsets/orders"),
            "{\"spec\":{\"deletionProtection\":true,\"finalBackup\":true}}")
        .orThrow();

    RunView run =
        hub.finish(
            hub.startApproved(
                "move-database", TO_SANDBOX.formatted(",'method':'%s'".formatted(method))));

    assertThat(run.state()).as(run.message()).isEqualTo(RunState.DONE);
    assertThat(hub.writes)
        .filteredOn(write -> write.body().contains("deletionProtection"))
        .map(RunHarness.Write::request)
        .containsExactly("PATCH sandbox/unitsets/orders");
    assertThat(
            cluster
                .server()
                .get(PlayedOperator.pathOf("sandbox", "unitsets/orders"))
                .orThrow()
                .path("spec")
                .toString())
        .contains("\"deletionProtection\":true", "\"finalBackup\":true");
  }

  private void cause(Failure failure, long ticket) {
    switch (failure) {
      case KILL -> throw new RunHarness.Killed();
      case LOST_CONNECTION -> throw new RunHarness.Disconnected();
      case ZOMBIE -> {
        hub.replaceReplica();
        hub.work(ticket);
      }
    }
  }

  private void allowMoves() {
    var standbys = new RecordedStandbys(cluster.server());
    standbys.addStore();
    standbys.upgradeEngine("postgresql");
  }
}
