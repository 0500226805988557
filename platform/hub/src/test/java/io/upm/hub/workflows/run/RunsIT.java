package io.upm.hub.workflows.run;

import static io.upm.hub.workflows.run.RunHarness.ADMIN;
import static io.upm.hub.workflows.run.RunHarness.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.api.StandbyReasons;
import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedStandbys;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.hub.workflows.definition.WorkflowParser;
import io.upm.hub.workflows.run.RunSupervisor.Verdict.Kind;
import io.upm.link.GatewayRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Approval, cancellation, retry and the other ways in which a run leaves the straight path. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RunsIT {
  private static final String ORDERS = "'cluster':'local','project':'shop','name':'orders'";
  private static final String SET = "/clusters/local/projects/shop/unitsets/orders";
  private static final String RESTART = "{" + ORDERS + "}";
  private static final String UPGRADE = "{" + ORDERS + ",'version':'17.11','backup':'unverified'}";
  private static final String PATCH_OF_SET = "PATCH shop/unitsets/orders";

  private final RecordedCluster cluster;
  private final RunHarness hub;
  private final PlayedOperator operator;

  RunsIT(@TempDir Path folder) throws IOException, InterruptedException {
    cluster = RecordedCluster.open();
    hub = new RunHarness(cluster, folder);
    operator = hub.operator;
  }

  @AfterEach
  void reset() {
    hub.fault = RunHarness.Fault.NONE;
    hub.unreachable = Set.of();
    hub.addAccount(ADMIN);
    LongStream.iterate(1, ticket -> hub.runs.find(ticket).isPresent(), ticket -> ticket + 1)
        .filter(ticket -> !hub.view(ticket).state().hasEnded())
        .forEach(ticket -> {
          hub.runs.cancel(ticket, ADMIN);
          hub.work(ticket);
        });
    hub.tickets.events.clear();
    cluster.reset();
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster) {
      hub.close();
    }
  }

  private static String change(String method, String belowSet, String body) {
    return "{'method':'%s','path':'%s','body':%s}".formatted(method, SET + belowSet, body);
  }

  private void save(String name, String steps) {
    hub.catalog.save(
        WorkflowParser.parse(
            "name: %s\ntitle: A test\nsteps:\n%s".formatted(name, steps.replace("SET", SET)),
            hub.routes),
        _ -> {});
  }

  private void assertFails(long ticket, String message) {
    RunView run = hub.work(ticket);
    assertThat(run.state()).as("%s", run).isEqualTo(RunState.FAILED);
    assertThat(run.message()).contains(message);
  }

  private void assertFinishes(long ticket) {
    RunView run = hub.finish(ticket);
    assertThat(run.state()).as("%s", run).isEqualTo(RunState.DONE);
  }

  private void failOnceAt(String boundary, Runnable action) {
    hub.fault =
        reached -> {
          if (reached.equals(boundary)) {
            hub.fault = RunHarness.Fault.NONE;
            action.run();
          }
        };
  }

  @Test
  void theBuiltInFilesCallOnlyRoutesThatExist() {
    WorkflowCatalog.BUILT_IN.stream()
        .filter(name -> !name.equals(WorkflowCatalog.CHANGE))
        .forEach(name ->
            assertThat(WorkflowParser.parse(WorkflowCatalog.builtInSource(name), hub.routes).name())
                .isEqualTo(name));
  }

  @Test
  void aWaitingRunSendsNothingToTheCluster() {
    long ticket = hub.start(request("restart", RESTART, ADMIN));
    hub.requests.set(0);

    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_APPROVAL);
    assertThat(hub.row(ticket).due()).isAfter(hub.now().plusSeconds(30));
    hub.decide(ticket, Kind.AWAIT_WINDOW);
    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_WINDOW);
    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_WINDOW);
    hub.decide(ticket, Kind.REJECTED);
    assertThat(hub.work(ticket).state()).isEqualTo(RunState.REJECTED);

    assertThat(hub.requests).hasValue(0);
    assertThat(hub.row(ticket).sealed()).isEmpty();
  }

  @Test
  void theDigestIgnoresWhatChangesByItself() {
    List<RunRequest> requests =
        List.of(
            request("restart", RESTART, ADMIN),
            request("upgrade-engine", UPGRADE, ADMIN),
            request("restore-database", "{" + ORDERS + ",'newName':'copy'}", ADMIN),
            request(
                WorkflowCatalog.CHANGE,
                change("POST", "/operations", "{'operation':'stop'}"),
                ADMIN),
            request(
                WorkflowCatalog.CHANGE,
                change("POST", "/operations", "{'operation':'action:rebuild-indexes'}"),
                ADMIN));
    List<RunPlan> before = requests.stream().map(hub.runs::plan).toList();

    assertFinishes(hub.startApproved("restart", RESTART));
    operator.server().delete(PlayedOperator.pathOf("shop", "backups/orders-before-migration"));
    operator.patch(
        "shop", "postgresreplications/orders/status", "{'status':{'source':'orders-0'}}");
    operator.patch("shop", "unitsets/orders/status", "{'status':{'primary':'orders-0'}}");
    operator.patch("shop", "units/orders-0/status", "{'status':{'role':'primary'}}");
    operator.patch("shop", "units/orders-1/status", "{'status':{'role':'standby'}}");
    List<RunPlan> after = requests.stream().map(hub.runs::plan).toList();

    assertThat(after).map(RunPlan::text).isEqualTo(before.stream().map(RunPlan::text).toList());
    assertThat(after.getLast().summary()).contains("orders-0");
    assertThat(before.getLast().summary()).contains("orders-1");
    assertThat(before.getFirst().changes().getFirst().replacesPods()).isTrue();
  }

  @Test
  void aPlanThatChangedAfterItsApprovalNeedsANewOne() {
    long ticket =
        hub.startApproved(
            WorkflowCatalog.CHANGE,
            change("PATCH", "", "{'spec':{'parameters':{'max_connections':'300'}}}"));
    operator.patch("shop", "unitsets/orders", "{'spec':{'parameters':{'max_connections':'500'}}}");

    hub.work(ticket);
    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_APPROVAL);
    assertThat(hub.tickets.events).singleElement().asString().contains("500 -> 300");
    assertThat(hub.writesOf(ticket)).isEmpty();

    hub.decide(ticket, Kind.PROCEED);
    assertFinishes(ticket);
    assertThat(hub.writesOf(ticket)).containsExactly(PATCH_OF_SET);
  }

  @Test
  void aChangeBetweenTheJournalAndTheWriteIsNoticedToo() {
    long ticket =
        hub.startApproved(
            WorkflowCatalog.CHANGE,
            change("PATCH", "", "{'spec':{'parameters':{'max_connections':'300'}}}"));
    failOnceAt(
        "before cluster PATCH",
        () ->
            operator.patch(
                "shop", "unitsets/orders", "{'spec':{'parameters':{'max_connections':'500'}}}"));

    hub.work(ticket);

    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_APPROVAL);
    assertThat(hub.writesOf(ticket)).isEmpty();
    assertThat(hub.audited(ticket, "failed")).containsExactly("unitset.change");
  }

  @Test
  void aStatusUpdateDoesNotStopAPatch() {
    long ticket = hub.startApproved("restart", RESTART);
    failOnceAt(
        "before cluster PATCH",
        () -> operator.patch("shop", "unitsets/orders/status", "{'status':{'readyUnits':2}}"));

    assertThat(hub.work(ticket).message()).contains("has not been updated yet");

    assertThat(hub.writesOf(ticket)).containsExactly(PATCH_OF_SET);
    JsonNode set = operator.get("shop", "unitsets/orders");
    assertThat(set.at("/metadata/generation")).isEqualTo(set.at("/status/observedGeneration"));
    assertThat(set.at("/metadata/annotations").propertyStream().map(Map.Entry::getKey))
        .containsExactlyInAnyOrder(Names.ANNOTATION_RESTART, Names.ANNOTATION_LAST_RUN);
  }

  @Test
  void aRecreatedDatabaseIsNotTheApprovedOne() {
    long waiting = hub.startApproved(WorkflowCatalog.CHANGE, change("POST", "/backups", "{}"));
    long running = hub.startApproved("upgrade-engine", UPGRADE);
    hub.work(running);
    operator.reconcile();
    JsonNode set = operator.get("shop", "unitsets/orders");
    operator.server().delete(PlayedOperator.pathOf("shop", "unitsets/orders")).orThrow();
    operator
        .server()
        .apply(
            PlayedOperator.pathOf("shop", "unitsets/orders"),
            "{apiVersion: %s, kind: UnitSet, metadata: {name: orders}, spec: %s}"
                .formatted(set.path("apiVersion"), set.path("spec")));

    assertFails(running, "UnitSet local/shop/orders was deleted and recreated");
    hub.work(waiting);
    assertThat(hub.work(waiting).state()).isEqualTo(RunState.AWAITING_APPROVAL);
  }

  @Test
  void aRunStopsWhenItsStandbyIsAskedToTakeOver() {
    operator.patch(
        "shop",
        "unitsets/orders",
        "{'spec':{'standbyOf':{'source':'%s'}}}".formatted(RecordedStandbys.STANDBY_FOLDER));
    var runtime = new RecordedStandbys(operator.server());
    runtime.report("shop", StandbyReasons.FOLLOWING);
    long ticket = hub.startApproved("upgrade-engine", UPGRADE);
    hub.work(ticket);
    operator.patch("shop", "unitsets/orders", "{'spec':{'standbyOf':null}}");
    operator.reconcile();
    runtime.report("shop", StandbyReasons.PROMOTION_PENDING);

    assertFails(ticket, "orders is no longer a standby");
    assertThat(hub.writesOf(ticket)).doesNotContain(PATCH_OF_SET);
  }

  @Test
  void aRuntimeThatIsDownCostsNoApproval() {
    long ticket = hub.startApproved("restart", RESTART);
    hub.unreachable = Set.of(GatewayRequest.Kind.PLAN);
    assertThat(hub.work(ticket).message()).contains("The runtime gives no plan", "gives up at");

    hub.unreachable = Set.of();
    assertFinishes(ticket);
    assertThat(hub.tickets.events).isEmpty();
  }

  @Test
  void aStepThatIsRiskierThanDeclaredIsRefused() {
    String steps =
        "- {name: a, kind: apply, title: A, method: POST, path: SET/operations, body: {operation: restart}, effect: {%s}}";
    save("risky", steps.formatted("action: operation.restart"));
    save("disguised", steps.formatted("action: operation.pause, replacesPods: true"));
    save("elsewhere", steps.formatted("action: operation.restart, project: sandbox"));
    int writes = hub.writes.size();

    assertThat(hub.runs.plan(request("risky", "{}", ADMIN)).changes().getFirst().previewed())
        .isFalse();
    assertFails(hub.startApproved("risky", "{}"), "The step replaces Pods");
    assertFails(hub.startApproved("disguised", "{}"), "The plan has operation.pause on");
    assertFails(hub.startApproved("elsewhere", "{}"), "on local/sandbox/orders, but");
    assertThat(hub.writes).hasSize(writes);
  }

  @Test
  void aRunKeepsItsFileAndAsksAgainAtEachApproval() {
    String steps =
        """
        - {name: free, kind: check, title: Free, get: SET-none, require: [{exists: false}]}
        - {name: pause, kind: apply, title: Pause, method: POST, path: SET/operations, body: {operation: pause}}
        - {name: say, kind: notify, title: Say, message: "${steps.pause.action} in run ${run.number}"}
        - {name: again, kind: approve, title: Again}
        - {name: later, kind: waitUntil, title: Later, duration: 2h}
        - {name: resume, kind: apply, title: Resume, method: POST, path: SET/operations, body: {operation: resume},
           effect: {action: operation.resume}}
        """;
    save("staged", steps);
    long ticket = hub.startApproved("staged", "{}");
    hub.catalog.delete("staged", definition -> {});

    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_APPROVAL);
    assertThat(hub.tickets.events)
        .hasSize(2)
        .startsWith("notify: operation.pause in run " + ticket);
    assertThat(hub.tickets.events.getLast()).startsWith("plan of stage 1");
    hub.decide(ticket, Kind.AWAIT_WINDOW);
    assertThat(hub.work(ticket).message()).startsWith("It waits until");
    assertThat(hub.row(ticket).due()).isAfter(hub.now().plus(Duration.ofMinutes(119)));
    assertThat(hub.work(ticket).state()).isEqualTo(RunState.DONE);
  }

  @Test
  void noValueLeavesItsRouteAndNoStepRevealsAPassword() {
    for (String name : List.of("orders/backups", "../orders", "orders?x=", "${run.number}")) {
      assertThatThrownBy(
              () -> hub.runs.plan(request("restart", RESTART.replace("orders", name), ADMIN)))
          .hasMessage("UnitSet \"%s\" was not found.", name);
    }
    assertThatThrownBy(() ->
            hub.runs.plan(
                request(WorkflowCatalog.CHANGE, change("POST", "/connection/reveal", "{}"), ADMIN)))
        .hasMessageStartingWith("The route");
    for (String step :
        List.of(
            "kind: apply, method: POST, path: SET/connection/reveal",
            "kind: apply, method: POST, path: /users",
            "kind: apply, method: POST, path: \"SET/${run.requester}\"",
            "kind: apply, method: POST, path: \"${run.requester}\"",
            "kind: apply, method: DELETE, path: \"SET?deleteVolumes=true\"",
            "kind: check, get: SET/units/orders-0/logs")) {
      assertThatThrownBy(() -> save("bad", "- {name: a, title: A, %s}".formatted(step)))
          .hasMessageContaining("A step can't call");
    }
  }

  @Test
  void changesOfOneDatabaseTakeTurns() {
    long first = hub.startApproved("restart", RESTART);
    long second = hub.startApproved(WorkflowCatalog.CHANGE, change("POST", "/backups", "{}"));
    long other = hub.startApproved("restart", RESTART.replace("orders", "sessions"));
    hub.work(first);

    assertThat(hub.work(second).message())
        .startsWith("Ticket %d is changing local/shop/orders.".formatted(first));
    hub.work(other);
    assertThat(hub.writesOf(second)).isEmpty();
    assertThat(hub.writesOf(other)).hasSize(1);

    hub.runs.cancel(first, ADMIN);
    assertThat(hub.work(first).remains())
        .singleElement()
        .asString()
        .contains("continues to restart");
    assertFinishes(second);
  }

  @Test
  void aLiveReplicaKeepsItsLease() {
    long ticket = hub.startApproved("restart", RESTART);
    var tokens = new ArrayList<Long>();
    failOnceAt(
        "before cluster PATCH",
        () -> {
          tokens.add(hub.row(ticket).leaseToken());
          hub.newReplica().workOn(ticket);
          tokens.add(hub.row(ticket).leaseToken());
        });

    hub.work(ticket);

    assertThat(tokens).containsExactly(1L, 1L);
  }

  @Test
  void aZombieDoesNotUndoWhatHappenedAfterItsRun() {
    String operation = change("POST", "/operations", "{'operation':'%s'}");
    long pause = hub.startApproved(WorkflowCatalog.CHANGE, operation.formatted("pause"));
    failOnceAt(
        "before cluster PATCH",
        () -> {
          hub.replaceReplica();
          assertFinishes(pause);
          assertFinishes(hub.startApproved(WorkflowCatalog.CHANGE, operation.formatted("resume")));
        });

    assertThat(hub.work(pause).state()).isEqualTo(RunState.DONE);

    assertThat(hub.writesOf(pause)).hasSize(1);
    assertThat(operator.get("shop", "unitsets/orders").at("/spec/pause").asBoolean()).isFalse();
  }

  @Test
  void cancellingStopsTheCallThatIsAwaited() {
    long ticket =
        hub.startApproved(
            WorkflowCatalog.CHANGE,
            change("POST", "/operations", "{'operation':'action:rebuild-indexes'}"));
    hub.work(ticket);
    String call = hub.writesOf(ticket).getFirst().replaceFirst(".*/", "");

    hub.runs.cancel(ticket, ADMIN);
    assertThat(hub.view(ticket).cancelling()).isTrue();
    failOnceAt(
        "after cluster PATCH",
        () -> {
          throw new RunHarness.Killed();
        });
    RunView run = hub.work(ticket);

    assertThat(run.state()).isEqualTo(RunState.CANCELLED);
    assertThat(run.remains()).hasSize(2).first().asString().contains(call);
    assertThat(operator.get("shop", "grpccalls/" + call).at("/spec/cancel").asBoolean()).isTrue();
    assertThat(hub.writesOf(ticket)).hasSize(2);
    assertThatThrownBy(() -> hub.runs.cancel(ticket, ADMIN)).hasMessageContaining("has ended");
    assertThatThrownBy(() -> hub.runs.retry(ticket, ADMIN)).hasMessageContaining("has not failed");
  }

  @Test
  void aCancelledRunSendsNoFirstWriteButFinishesAChangeThatHasBegun() {
    String stop = change("POST", "/operations", "{'operation':'stop'}");
    long early = hub.startApproved(WorkflowCatalog.CHANGE, stop);
    failOnceAt(
        "before cluster PATCH",
        () -> {
          hub.runs.cancel(early, ADMIN);
          throw new RunHarness.Killed();
        });
    assertThat(hub.work(early).message())
        .isEqualTo("ada has cancelled the run. Nothing was changed.");
    assertThat(hub.writesOf(early)).isEmpty();

    long late = hub.startApproved(WorkflowCatalog.CHANGE, stop);
    failOnceAt("after cluster PATCH", () -> hub.runs.cancel(late, ADMIN));
    assertThat(hub.work(late).message()).contains("Completed steps are not undone.");
    assertThat(hub.writesOf(late)).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void aRetryTakesANewBackupAfterOneHasFailed() {
    long ticket = hub.startApproved("upgrade-engine", UPGRADE);
    hub.work(ticket);
    String backup = hub.writesOf(ticket).getFirst().replaceFirst(".*/", "");
    operator.patch(
        "shop",
        "backups/%s/status".formatted(backup),
        "{'status':{'phase':'Failed','message':'the bucket is full','observedGeneration':1}}");
    assertFails(ticket, "the bucket is full. A retry starts a new one.");

    hub.decide(ticket, Kind.AWAIT_WINDOW);
    hub.runs.retry(ticket, ADMIN);
    assertThat(hub.work(ticket).state()).isEqualTo(RunState.AWAITING_WINDOW);
    hub.decide(ticket, Kind.PROCEED);
    assertFinishes(ticket);

    assertThat(hub.view(ticket).attempt()).isEqualTo(2);
    assertThat(hub.writesOf(ticket)).hasSize(3).doesNotHaveDuplicates().endsWith(PATCH_OF_SET);
  }

  @Test
  void anUpgradeNeedsNoSecondBackupAndFailsWhenItsRolloutStops() {
    long ticket = hub.startApproved("upgrade-engine", UPGRADE);
    hub.work(ticket);
    operator.reconcile();
    hub.work(ticket);
    JsonNode metadata = operator.get("shop", "unitsets/orders").path("metadata");
    assertThat(metadata.path("annotations").path(Names.ANNOTATION_ALLOW_IRREVERSIBLE).asText())
        .isEqualTo("17.11");

    operator.patch(
        "shop",
        "unitsets/orders/status",
        "{'status':{'observedGeneration':%s,'conditions':[{'type':'Degraded','status':'True','reason':'UpgradeCheckFailed','message':'no such image','lastTransitionTime':'2027-01-01T00:00:00Z'}]}}"
            .formatted(metadata.path("generation")));

    assertFails(ticket, "The rollout of orders has stopped. no such image");
  }

  @Test
  void aRetryAfterATimeoutOnlyWaitsAgain() {
    long ticket = hub.startApproved("restart", RESTART);
    assertThat(hub.work(ticket).steps().getLast().deadline()).isAfter(hub.now());
    hub.skip(Duration.ofHours(2));
    assertFails(ticket, "It did not end within 2h.");

    hub.runs.retry(ticket, ADMIN);
    assertThat(hub.work(ticket).remains()).isEmpty();
    assertFinishes(ticket);
    assertThat(hub.writesOf(ticket)).hasSize(1);
  }

  @Test
  void aRetryFindsTheWriteWhoseAnswerWasLostInALongOutage() {
    long ticket = hub.startApproved("restart", RESTART);
    failOnceAt(
        "after cluster PATCH",
        () -> {
          hub.unreachable = Set.of(GatewayRequest.Kind.API);
          throw new RunHarness.Disconnected();
        });
    assertThat(hub.work(ticket).message()).contains("is unreachable", "gives up at");
    hub.skip(RunDecide.OUTAGE_TIMEOUT);
    assertFails(ticket, "is unreachable");
    assertThat(hub.view(ticket).remains().getFirst()).contains("Not confirmed: UnitSet orders");

    hub.unreachable = Set.of();
    hub.runs.retry(ticket, ADMIN);
    assertFinishes(ticket);
    assertThat(hub.writesOf(ticket)).hasSize(1);
    assertThat(hub.audited(ticket, "succeeded")).containsExactly("operation.restart");
  }

  @Test
  void aRunStopsWhenItsRequesterLosesTheAccountOrTheRole() {
    long ticket = hub.startApproved("restart", RESTART);
    hub.accounts.clear();
    assertFails(ticket, "ada, whose account is disabled or deleted");

    hub.accounts.put("ada", new AccountDirectory.Account("second", ADMIN));
    hub.runs.retry(ticket, ADMIN);
    assertFails(ticket, "another one has its name now");

    hub.addAccount(new Caller("ada", List.of(), "session", ""));
    hub.runs.retry(ticket, ADMIN);
    assertFails(ticket, "The run has the rights of ada, and they are not enough now.");
    assertThat(hub.writesOf(ticket)).isEmpty();

    hub.addAccount(ADMIN);
    hub.runs.retry(ticket, ADMIN);
    assertFinishes(ticket);
  }

  @Test
  void secretsAreNeverStoredInClearTextAndAreErased() {
    RunRequest request =
        request(
            WorkflowCatalog.CHANGE,
            "{'method':'POST','path':'/clusters/local/projects/shop/backup-stores','body':{'name':'second','bucket':'second',"
                + "'accessKey':'hush-access','secretKey':'hush-secret','encryptionKey':'hush-%s'}}"
                    .formatted("x".repeat(39)),
            ADMIN);
    long ticket = hub.start(request);
    var stored = new StringBuilder();
    hub.fault = _ -> stored.append(hub.row(ticket)).append(hub.view(ticket));
    hub.decide(ticket, Kind.PROCEED);
    assertFinishes(ticket);
    hub.database.read(
        handle -> stored.append(handle.select("SELECT * FROM audit_log").mapToMap().list()));

    assertThat(stored.toString()).contains("second-store").doesNotContain("hush");
    assertThat(hub.writes.toString()).contains("hush-secret");
    assertThat(hub.row(ticket).sealed()).isEmpty();
  }

  @Test
  void aFailedRunIsErasedAfterAWeek() {
    long ticket = hub.startApproved("restart", RESTART);
    hub.accounts.clear();
    assertFails(ticket, "disabled");
    hub.runs.wake(ticket);
    hub.work(ticket);
    assertThat(hub.row(ticket).sealed()).isNotEmpty();

    hub.skip(RunDecide.RETRY_PERIOD.plusSeconds(1));
    hub.work(ticket);

    assertThat(hub.row(ticket).sealed()).isEmpty();
    assertThatThrownBy(() -> hub.runs.retry(ticket, ADMIN)).hasMessageContaining("were erased");
  }

  @Test
  void aRunDoesNotContinueInARestoredStoreOrWithoutItsKey() {
    long unreadable = hub.startApproved("restart", RESTART);
    hub.database.change(
        handle -> handle.execute("UPDATE runs SET sealed = 'lost' WHERE ticket = ?", unreadable));
    assertThat(hub.work(unreadable).message()).startsWith("The run can't continue.");
    long failed = hub.startApproved("restart", RESTART);
    long open = hub.startApproved("restart", RESTART);
    hub.accounts.clear();
    assertFails(failed, "disabled");

    int count =
        hub.database.write(handle -> RestoredRuns.suspend(handle, Instant.EPOCH, hub.now()));

    assertThat(count).isEqualTo(1);
    assertThat(hub.work(open).message()).contains("restored from a backup of 1970");
    assertThat(hub.tickets.states).containsEntry(open, RunState.CANCELLED);
    assertThatThrownBy(() -> hub.runs.retry(failed, ADMIN))
        .isInstanceOf(ApiProblem.class)
        .hasMessageContaining("restored from a backup");
  }

  @Test
  void anEmergencyPassesARunThatChangesTheSameDatabase() {
    long restart = hub.startApproved("restart", RESTART);
    hub.work(restart);
    long emergency = hub.startApproved(WorkflowCatalog.CHANGE, change("POST", "/backups", "{}"));
    hub.work(emergency);
    assertThat(hub.writesOf(emergency)).isEmpty();

    hub.tickets.emergencies.add(emergency);
    hub.work(emergency);

    assertThat(hub.writesOf(emergency)).hasSize(1);
    assertFinishes(restart);
  }
}
