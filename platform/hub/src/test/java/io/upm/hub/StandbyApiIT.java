package io.upm.hub;

import static io.upm.hub.recorded.RecordedStandbys.SOURCE_FOLDER;
import static io.upm.hub.recorded.RecordedStandbys.STANDBY_FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.ConditionTypes;
import io.upm.api.StandbyReasons;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedLinks;
import io.upm.hub.recorded.RecordedStandbys;
import io.upm.link.client.MemoryLinkStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the routes for standbys. The tests play the runtime, and shop/orders has its standby in
 * sandbox.
 */
class StandbyApiIT extends WithFreshRecording {
  private static final String SOURCE = "/clusters/local/projects/shop/unitsets/orders";
  private static final String STANDBY = "/clusters/local/projects/sandbox/unitsets/orders";
  private static final String SOURCE_SET = "shop/unitsets/orders";
  private static final String STANDBY_SET = "sandbox/unitsets/orders";
  private static final String PEER = "?peerCluster=local&peerProject=sandbox";

  StandbyApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(folder);
  }

  abstract class WithStore extends OnRecordedHub {
    final RecordedStandbys runtime = new RecordedStandbys(server);

    WithStore() {
      super(shared);
    }

    @BeforeEach
    void addStore() {
      runtime.addStore();
    }

    HubTestClient.Answer demote(HubTestClient user, String address) {
      return user.post(
          SOURCE + "/switchover?confirm=orders",
          Map.of(
              "role",
              "standby",
              "peerCluster",
              "local",
              "peerProject",
              "sandbox",
              "address",
              address));
    }

    HubTestClient.Answer promote(HubTestClient user) {
      return user.post(
          STANDBY + "/switchover?confirm=orders",
          Map.of("role", "source", "peerCluster", "local", "peerProject", "shop"));
    }

    void switchOver() {
      demote(admin, "west.example").ok();
      promote(admin).ok();
      runtime.reconcile();
    }

    void reportUnits(String followed) {
      ObjectNode topology = stored("shop/postgresreplications/orders").deepCopy();
      topology.retain("apiVersion", "kind", "spec").putObject("metadata").put("name", "orders");
      server.apply(pathOf("sandbox/postgresreplications/orders"), topology.toString());
      String unit =
          "{'role':'Standby','ready':true,'standbyOf':'%s','lagSeconds':%d,'dataUntil':%d,'streaming':true}";
      patch(
          "sandbox/postgresreplications/orders/status",
          "{'status':{'topology':{'orders-0':%s,'orders-1':%s}}}"
              .formatted(unit.formatted(followed, 1, 60), unit.formatted(followed, 7, 54)));
    }
  }

  @Nested
  class Topologies extends WithStore {
    @Test
    void isEmptyForAnOrdinarySet() {
      assertHas(viewer.get(SOURCE + "/standbys").ok(), "{'members':[]}");
    }

    @Test
    void isTheSameFromBothSides() {
      runtime.addStandby();
      reportUnits(SOURCE_FOLDER);
      eventually(() -> {
        JsonNode members = admin.get(SOURCE + "/standbys").ok().path("members");
        assertThat(members)
            .hasSize(2)
            .isEqualTo(admin.get(STANDBY + "/standbys").ok().path("members"));
        assertHas(members.get(0), "{'role':'source','row':{'project':'shop'},'lagSeconds':null}");
        assertHas(
            members.get(1),
            "{'role':'standby','row':{'health':'healthy'},'lagSeconds':7,'streaming':true,'dataUntil':'1970-01-01T00:01:00Z'}");
      });

      switchOver();

      eventually(() ->
          assertThat(admin.get(STANDBY + "/standbys").ok().findValuesAsText("project"))
              .containsExactly("sandbox", "shop"));
      assertHas(viewer.get(SOURCE).ok(), "{'writable':'no'}");
    }

    @Test
    void omitsWhatTheUserMayNotViewAndNamesakesInOtherFolders() {
      runtime.addStandby();
      eventually(() -> assertThat(admin.get(SOURCE + "/standbys").ok().path("members")).hasSize(2));
      assertThat(viewer.get(SOURCE + "/standbys").ok().toString())
          .contains(SOURCE_FOLDER)
          .doesNotContain("sandbox");

      patch(STANDBY_SET, "{'spec':{'standbyOf':{'source':'s3://backups/other/shop/orders'}}}");

      assertThat(admin.get(SOURCE + "/standbys").ok().path("members")).hasSize(1);
      assertThat(admin.get(STANDBY + "/standbys").ok().path("members")).hasSize(1);
    }

    @Test
    void namesAnUnreachableClusterAndShowsTheRest() {
      runtime.addStandby();
      try (var links = new RecordedLinks(cluster)) {
        try {
          try (var _ =
              links.start(
                  new MemoryLinkStore()
                      .join(admin.origin(), RecordedLinks.register(admin, "west")))) {
            eventually(() ->
                assertThat(admin.get(SOURCE + "/standbys").ok().findValuesAsText("cluster"))
                    .contains("west"));
          }
          eventually(() -> {
            JsonNode topology = admin.get(SOURCE + "/standbys").ok();
            assertHas(topology, "{'unreachableClusters':['west']}");
            assertThat(topology.findValuesAsText("cluster")).containsExactly("local", "local");
          });
          admin.get(SOURCE + "/switchover?peerCluster=west").problem(Reason.CLUSTER_UNAVAILABLE);
        } finally {
          links.removeAll(admin);
        }
      }
    }
  }

  @Nested
  class Switchovers extends WithStore {
    @BeforeEach
    void addStandby() {
      runtime.addStandby();
    }

    private HubTestClient.Answer check(HubTestClient user) {
      return user.get(SOURCE + "/switchover-check" + PEER);
    }

    private JsonNode progress() {
      return admin.get(SOURCE + "/switchover" + PEER).ok();
    }

    private void assertRefused(Reason reason, String detail) {
      assertUnchanged(() ->
          List.of(check(admin), demote(admin, "west"), promote(admin))
              .forEach(answer -> assertProblem(answer, reason, detail)));
    }

    @Test
    void patchesBothSetsInAnyOrderAndAgain() {
      reportUnits(SOURCE_FOLDER);
      promote(admin).ok();
      assertHas(check(admin).ok(), "{'cluster':'local','project':'sandbox','name':'orders'}");
      demote(admin, " west.example:5433 ").ok();

      assertHas(
          stored(SOURCE_SET),
          "{'spec':{'standbyOf':{'source':'%s','address':'west.example:5433'}}}"
              .formatted(STANDBY_FOLDER));
      assertHas(stored(STANDBY_SET), "{'spec':{'standbyOf':null}}");
      assertHas(progress(), "{'promoted':false,'done':false,'failed':false}");

      runtime.reconcile();

      assertUnchanged(() -> promote(admin).ok());
      assertHas(progress(), "{'promoted':true,'done':true}");
      assertProblem(check(admin), Reason.CONFLICT, "is the primary already");
      admin.get(STANDBY + "/switchover-check?peerCluster=LOCAL&peerProject=Shop").ok();
    }

    @Test
    void showsApproversThatClientsAreInterrupted() {
      JsonNode plan =
          admin
              .post(
                  SOURCE + "/switchover?dryRun",
                  tree("{'role':'standby','peerCluster':'local','peerProject':'sandbox'}"))
              .ok();
      assertThat(plan.path("risks").findValuesAsText("kind")).contains("interruptsClients");
    }

    @Test
    void anApprovalToDeleteAStandbyDoesNotCoverThePrimary() {
      Supplier<JsonNode> plan =
          () ->
              admin
                  .post(
                      "/tickets?dryRun=true",
                      json(
                          "{'workflow':'delete-database','parameters':{'cluster':'local','project':'sandbox','name':'orders'}}"))
                  .ok();
      JsonNode ofStandby = plan.get();
      demote(admin, "west.example").ok();
      promote(admin).ok();
      for (String reason :
          List.of(
              StandbyReasons.FOLLOWING,
              StandbyReasons.PROMOTION_PENDING,
              StandbyReasons.PROMOTING)) {
        runtime.report("sandbox", reason);
        assertThat(plan.get().findValue("digest"))
            .as(reason)
            .isNotEqualTo(ofStandby.findValue("digest"));
      }
      runtime.reconcile();

      assertThat(plan.get().findValue("digest")).isNotEqualTo(ofStandby.findValue("digest"));
      assertThat(ofStandby.toString()).contains("local/sandbox/orders is a standby");
    }

    @Test
    void warnsOfUnloggedRowsAndOfPasswordsThatWouldChange() {
      Supplier<String> warnings =
          () ->
              admin
                  .post(
                      SOURCE + "/switchover?dryRun",
                      tree("{'role':'standby','peerCluster':'local','peerProject':'sandbox'}"))
                  .ok()
                  .path("warnings")
                  .toString();
      addSecret("sandbox", "orders-reader-password", "password: previous");
      assertThat(warnings.get())
          .contains("unlogged", "orders-reader-password")
          .doesNotContain("previous");

      patch("shop/secrets/orders-reader-password", "{'stringData':{'password':'previous'}}");
      assertThat(warnings.get()).doesNotContain("orders-reader-password");
    }

    @Test
    void warnsOfDifferingParameters() {
      reportUnits(RecordedStandbys.SOURCE_FOLDER);
      patch(
          "sandbox/postgresreplications/orders/status",
          "{'status':{'topology':{'orders-1':{'differingParameters':'work_mem differs.'}}}}");
      JsonNode request = tree("{'role':'source','peerCluster':'local','peerProject':'shop'}");
      assertThat(
              admin.post(STANDBY + "/switchover?dryRun", request).ok().path("warnings").toString())
          .contains("work_mem differs.");
    }

    @Test
    void aHalfMadeRequestNeedsAReadyStandbyAndCanBeGivenUp() {
      demote(admin, "west").ok();
      patch(
          STANDBY_SET + "/status",
          stored(STANDBY_SET)
              .<ObjectNode>deepCopy()
              .retain("status")
              .toString()
              .replace("\"type\":\"Ready\"", "\"type\":\"Other\""));
      assertProblem(check(admin), Reason.CONFLICT, "The standby sandbox/orders is not ready");

      admin.patch(SOURCE, json("{'spec':{'standbyOf':null}}")).ok();
      assertHas(stored(SOURCE_SET), "{'spec':{'standbyOf':null}}");
    }

    @Test
    void aSuccessorWithoutRunningUnitsStaysInTheTopology() {
      demote(admin, "west").ok();
      promote(admin).ok();
      eventually(() -> assertThat(admin.get(SOURCE + "/standbys").ok().path("members")).hasSize(2));
    }

    @Test
    void warnsThatAFencedSetIsReseededWhenItRejoins() {
      runtime.report("shop", StandbyReasons.FENCED);
      assertThat(
              admin
                  .patch(
                      SOURCE + "?dryRun",
                      json("{'spec':{'standbyOf':{'source':'%s'}}}".formatted(STANDBY_FOLDER)))
                  .ok()
                  .toString())
          .contains("is reseeded");
    }

    @Test
    void needsTheRoleOwnerInBothProjects() {
      assertUnchanged(() -> {
        for (HubTestClient user : List.of(viewer, operator, developer, owner)) {
          assertProblem(check(user), Reason.FORBIDDEN, "owner in both projects");
          assertProblem(demote(user, "west"), Reason.FORBIDDEN, "owner in both projects");
          user.get(SOURCE + "/switchover" + PEER).problem(Reason.FORBIDDEN);
          promote(user).problem(Reason.FORBIDDEN);
        }
      });
    }

    @Test
    void refusesMistakesInTheRequest() {
      for (String address : List.of("https://west", "west:70000", "west 5432", "west:")) {
        assertProblem(demote(admin, address), Reason.INVALID, "HOST:PORT");
      }
      assertProblem(
          admin.get(SOURCE + "/switchover-check?peerCluster=local"),
          Reason.CONFLICT,
          "with itself");
      assertProblem(
          admin.get(SOURCE + "/switchover-check" + PEER + "&peerName=nope"),
          Reason.CONFLICT,
          "no database nope");
    }

    @Test
    void refusesBothPatchesIfSomethingElseControlsOneSet() {
      patch(STANDBY_SET, "{'spec':{'pause':true}}");
      assertRefused(Reason.CONFLICT, "paused");

      patch(STANDBY_SET + "?fieldManager=argocd-controller", "{'spec':{'pause':false}}");
      assertRefused(Reason.MANAGED_EXTERNALLY, "local/sandbox/orders");
    }

    @Test
    void aDetachedSetIsIndependentAndCannotTakeOver() {
      patch(STANDBY_SET, "{'spec':{'standbyOf':{'detach':true,'hold':true,'delay':'1h'}}}");
      assertRefused(Reason.CONFLICT, "is being detached");
      runtime.report("sandbox", StandbyReasons.DETACHED);
      assertRefused(Reason.CONFLICT, "upm standby attach orders -n sandbox");
      assertProblem(
          admin.get(STANDBY + "/switchover-check?peerCluster=local&peerProject=shop"),
          Reason.CONFLICT,
          "not a running standby");

      JsonNode members = admin.get(STANDBY + "/standbys").ok().path("members");
      assertThat(members).hasSize(1);
      assertHas(members.get(0), "{'role':'source','reason':'Detached','held':false,'delay':null}");
      JsonNode attachment =
          admin.patch(STANDBY + "?dryRun", json("{'spec':{'standbyOf':{'detach':false}}}")).ok();
      assertThat(attachment.path("risks").findValuesAsText("kind")).contains("losesData");
    }

    @Test
    void showsAHeldStandbyAndWarnsThatASwitchoverEndsTheHold() {
      patch(STANDBY_SET, "{'spec':{'standbyOf':{'until':'2026-01-01T00:00:00Z'}}}");

      assertHas(
          one(admin.get(STANDBY + "/standbys").ok().path("members"), "role", "standby"),
          "{'held':true,'until':'2026-01-01T00:00:00Z'}");
      assertThat(promote(admin).ok().path("warnings").toString()).contains("The standby is held");
    }

    @Test
    void refusesAStandbyOfAnotherSource() {
      patch(STANDBY_SET, "{'spec':{'standbyOf':{'source':'s3://backups/other/shop/orders'}}}");
      assertRefused(Reason.CONFLICT, SOURCE_FOLDER);

      reportUnits("s3://backups/other/shop/orders/");
      patch(STANDBY_SET, "{'spec':{'standbyOf':null}}");
      assertRefused(Reason.CONFLICT, SOURCE_FOLDER);
    }

    @Test
    void requiresThatTheSourceCanDecryptTheStandbysArchive() {
      patch(
          "sandbox/backupstores/west",
          "{'spec':{'encryption':'AES256','secretRef':{'name':'keys'}}}");
      addSecret("sandbox", "keys", "encryptionKey: two");

      assertProblem(check(admin), Reason.CONFLICT, "encryption key");
    }

    @Test
    void failsIfTheSourceIsFencedOrAPatchIsReverted() {
      switchOver();
      runtime.report("shop", StandbyReasons.FENCED);
      assertHas(progress(), "{'promoted':false,'failed':true}");

      runtime.reconcile();
      patch(SOURCE_SET, "{'spec':{'standbyOf':null}}");
      assertHas(progress(), "{'promoted':false,'failed':true}");
    }
  }

  @Nested
  class Moves extends WithStore {
    private static final String CHECK = "/move-check?targetCluster=local&targetProject=sandbox";
    private static final String AUTO = CHECK + "&method=auto";
    private static final String MOVES = "/clusters/local/projects/sandbox/moves";

    @BeforeEach
    void upgradeTheEngine() {
      eventually(() -> assertHas(admin.get(SOURCE + AUTO).ok(), "{'method':'restore'}"));
      runtime.upgradeEngine("postgresql");
      eventually(() -> assertHas(admin.get(SOURCE + AUTO).ok(), "{'method':'standby'}"));
    }

    private HubTestClient.Answer create() {
      return admin.post(
          MOVES + "?confirm=orders",
          tree(
              "{'method':'standby','sourceCluster':'local','sourceProject':'shop','name':'orders'}"));
    }

    private HubTestClient.Answer retire() {
      return admin.post(
          SOURCE + "/move",
          tree("{'phase':'retire','targetCluster':'local','targetProject':'sandbox'}"));
    }

    @Test
    void restoresForReleasedWorkflowsAndForSetsWithoutReplication() {
      assertHas(admin.get(SOURCE + CHECK).ok(), "{'method':'restore','needsBackup':true}");

      patch(SOURCE_SET + "/status", "{'status':{'defaults':{'mode':'standalone'}}}");

      assertHas(admin.get(SOURCE + AUTO).ok(), "{'method':'restore'}");
      assertProblem(create(), Reason.CONFLICT, "rpl_async, rpl_sync");
    }

    @Test
    void movesAnEngineWithLogBackupsOnceItArchivesContinuously() {
      String check = "/clusters/local/projects/analytics/unitsets/warehouse" + AUTO;
      runtime.upgradeEngine("mysql");
      eventually(
          () -> assertProblem(admin.get(check), Reason.CONFLICT, "logSchedule to continuous"));

      patch("analytics/unitsets/warehouse", "{'spec':{'backup':{'logSchedule':'Continuous'}}}");

      assertHas(admin.get(check).ok(), "{'method':'standby','needsBackup':true}");
    }

    @Test
    void reusesARecentBackupOnlyWhileTheArchiveContinuesIt() {
      String archive =
          "{'status':{'conditions':[{'type':'%s','status':'True','reason':'Archived','message':'%s','lastTransitionTime':'2026-01-01T00:00:00Z'}]}}";
      patch(
          "shop/units/orders-1/status", archive.formatted(ConditionTypes.RESTORABLE_UNTIL, "now"));
      assertHas(admin.get(SOURCE + AUTO).ok(), "{'needsBackup':true}");

      patch(
          "shop/backups/orders-before-migration/status",
          "{'status':{'values':{'recoverableFrom':'%s'}}}".formatted(Instant.now()));
      assertHas(admin.get(SOURCE + AUTO).ok(), "{'needsBackup':false}");

      patch(
          "shop/units/orders-1/status",
          archive.formatted(ConditionTypes.RESTORABLE_UNTIL, "unknown"));
      assertHas(admin.get(SOURCE + AUTO).ok(), "{'needsBackup':true}");
    }

    @Test
    void continuesWithItsStandbyUnlessThatWouldUndoAChangeOfTheSource() {
      create().ok();
      assertHas(
          stored(STANDBY_SET).path("spec"),
          "{'restoreFrom':null,'backup':{'store':'west'},'standbyOf':{'source':'%s'}}"
              .formatted(SOURCE_FOLDER));
      assertThat(stored("sandbox/secrets/orders-secret").path("data"))
          .isEqualTo(stored("shop/secrets/orders-secret").path("data"));
      admin.get(SOURCE + AUTO).ok();
      assertUnchanged(() -> create().ok());

      patch("shop/secrets/orders-reader-password", "{'stringData':{'password':'changed'}}");
      assertProblem(create(), Reason.CONFLICT, "orders-reader-password that differs");

      server.delete(pathOf("shop/databaseusers/orders-reader"));
      assertProblem(create(), Reason.CONFLICT, "orders-reader that the source doesn't have");
    }

    @Test
    void refusesAStandbyWhoseSpecIsOutdated() {
      create().ok();
      String change = "{'spec':{'parameters':{'work_mem':'33MB'}}}";
      patch(SOURCE_SET, change);
      assertProblem(create(), Reason.CONFLICT, "differs in parameters");

      patch(STANDBY_SET, change);
      create().ok();
    }

    @Test
    void neitherTakesOverNorMovesAStandbyThatAUserHasCreated() {
      runtime.addStandby();

      assertProblem(create(), Reason.CONFLICT, "switch-over-to-standby");
      assertProblem(
          admin.get(STANDBY + AUTO.replace("sandbox", "analytics")),
          Reason.CONFLICT,
          "only a primary moves");
    }

    @Test
    void hibernatesTheSourceOnlyAfterTheSwitchoverAndStartsItAsAStandby() {
      create().ok();
      runtime.reconcile();
      assertProblem(retire(), Reason.CONFLICT, "has not taken over");
      demote(admin, "west").ok();
      promote(admin).ok();
      assertProblem(retire(), Reason.CONFLICT, "has not taken over");
      assertHas(admin.get(MOVES + "/orders").ok(), "{'done':false,'failed':false}");

      runtime.reconcile();
      retire().ok();

      assertHas(
          stored(SOURCE_SET),
          "{'metadata':{'annotations':{'upm.io/moved-to':'local/sandbox'}},'spec':{'hibernate':true}}");
      assertThat(
              owner
                  .post(SOURCE + "/operations?dryRun", Map.of("operation", "start"))
                  .ok()
                  .toString())
          .contains("read-only standby")
          .doesNotContain("both will accept writes");
    }

    @Test
    void movesTheTargetOfAnEarlierMoveWithoutItsRestore() {
      server.apply(
          pathOf(STANDBY_SET),
          """
          {apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet,
           metadata: {name: orders, annotations: {upm.io/moved-from: local/shop/orders}},
           spec: {type: postgresql, units: 1, storageSize: 1Gi, topology: {mode: rpl_async}, backup: {store: west},
                  restoreFrom: {store: west, parameters: {until: 0/1}}}}
          """);
      addSecret("sandbox", "orders-secret", "postgres: one");
      runtime.report("sandbox", StandbyReasons.SOURCE);

      admin
          .post(
              MOVES.replace("sandbox", "analytics") + "?confirm=orders",
              tree(
                  "{'method':'standby','sourceCluster':'local','sourceProject':'sandbox','name':'orders'}"))
          .ok();

      assertHas(
          stored("analytics/unitsets/orders"),
          "{'metadata':{'annotations':{'upm.io/moved-from':'local/sandbox/orders'}},'spec':{'restoreFrom':null,'standbyOf':{'source':'%s'}}}"
              .formatted(STANDBY_FOLDER));
    }
  }
}
