package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedStandbys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the routes that workflows wait on and move a database with. The tests play the runtime, and
 * move shop/orders to the project sandbox.
 */
class MoveApiIT extends WithFreshRecording {
  private static final String SHOP = "/clusters/local/projects/shop/unitsets/";
  private static final String ORDERS = SHOP + "orders";
  private static final String MOVES = "/clusters/local/projects/sandbox/moves";
  private static final String CHECK = "/move-check?targetCluster=local&targetProject=sandbox";
  private static final String BACKUP = "orders-before-migration";
  private static final String POSITION = "0/9000F10";

  MoveApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(folder);
  }

  /** Writes what the runtime would. */
  abstract class WithRuntime extends OnRecordedHub {
    WithRuntime() {
      super(shared);
    }

    void observe(String reference, String fields) {
      patch(
          reference + "/status",
          "{'status':{'observedGeneration':%s%s}}"
              .formatted(stored(reference).at("/metadata/generation"), fields));
    }
  }

  @Nested
  class Rollouts extends WithRuntime {
    private JsonNode rollout() {
      return viewer.get(ORDERS + "/rollout").ok();
    }

    @Test
    void isDoneForSettledSets() {
      assertHas(rollout(), "{'done':true,'failed':false,'held':false,'version':'17.10'}");
      assertHas(viewer.get(SHOP + "archive/rollout").ok(), "{'done':true,'held':true}");
      assertHas(viewer.get(SHOP + "reports/rollout").ok(), "{'done':false,'failed':false}");
      assertProblem(viewer.get(SHOP + "missing/rollout"), Reason.NOT_FOUND, "missing");
    }

    @Test
    void waitsForTheNewVersionOnEveryUnit() {
      patch("shop/unitsets/orders", "{'spec':{'version':'17.11'}}");
      assertThat(rollout().path("message").asText()).contains("has not observed");

      observe("shop/unitsets/orders", "");
      for (String unit : List.of("orders-0", "orders-1", "orders-2")) {
        assertHas(rollout(), "{'done':false}");
        patch(
            "shop/units/" + unit,
            "{'metadata':{'annotations':{'kubectl.kubernetes.io/default-container-version':'17.11'}}}");
      }

      assertHas(rollout(), "{'done':true,'version':'17.11'}");
    }

    @Test
    void tracesARestartToEveryPod() {
      String restart = "{'metadata':{'annotations':{'upm.io/restartedAt':'2027-01-01T00:00:00Z'}}}";
      patch("shop/unitsets/orders", restart);

      for (String unit : List.of("orders-0", "orders-1", "orders-2")) {
        assertHas(rollout(), "{'done':false}");
        patch("shop/units/" + unit, "{'spec':{'template':%s}}".formatted(restart));
        observe("shop/units/" + unit, "");
        assertHas(rollout(), "{'done':false}");
        patch("shop/pods/" + unit, restart);
      }

      assertHas(rollout(), "{'done':true}");
    }

    @Test
    void failsOnlyForARefusalOfTheCurrentSpec() {
      observe(
          "shop/unitsets/orders",
          ",'conditions':[{'type':'Valid','status':'False','reason':'Invalid','message':'no such version','lastTransitionTime':'2027-01-01T00:00:00Z'}]");
      assertHas(rollout(), "{'done':false,'failed':true}");
      assertThat(rollout().path("message").asText()).contains("no such version");

      patch("shop/unitsets/orders", "{'spec':{'version':'17.11'}}");
      assertHas(rollout(), "{'done':false,'failed':false}");
    }
  }

  @Nested
  class Moves extends WithRuntime {
    @BeforeEach
    void addTargetStore() {
      new RecordedStandbys(server).addStore();
    }

    private HubTestClient.Answer phase(String phase) {
      return phase(admin, phase);
    }

    private HubTestClient.Answer phase(HubTestClient user, String phase) {
      return user.post(
          ORDERS + "/move?confirm=orders",
          Map.of(
              "phase",
              phase,
              "targetCluster",
              "local",
              "targetProject",
              "sandbox",
              "backup",
              BACKUP));
    }

    private HubTestClient.Answer create(String query, Map<String, String> more) {
      var body = new HashMap<>(more);
      body.putAll(
          Map.of(
              "sourceCluster",
              "local",
              "sourceProject",
              "shop",
              "name",
              "orders",
              "backup",
              BACKUP));
      return admin.post(MOVES + query, body);
    }

    private void reportStopped(String... units) {
      for (String unit : units) {
        observe("shop/units/" + unit, ",'processState':'stopped'");
      }
    }

    private void stopAll() {
      phase("begin").ok();
      phase("stop-replicas").ok();
      reportStopped("orders-0", "orders-2");
      phase("stop-primary").ok();
      reportStopped("orders-1");
    }

    private void finishArchive() {
      JsonNode call = created("grpccalls", phase("finish-archive"));
      assertHas(call, "{'spec':{'targetUnit':'orders-1','action':'finish-log-archive'}}");
      observe(
          "shop/grpccalls/" + call.at("/metadata/name").asText(),
          ",'phase':'Succeeded','values':{'until':'%s'}".formatted(POSITION));
    }

    private void hibernateSource() {
      stopAll();
      finishArchive();
      phase("hibernate").ok();
    }

    private void assertRefused(String detail) {
      assertUnchanged(() -> {
        assertProblem(admin.get(ORDERS + CHECK), Reason.CONFLICT, detail);
        assertProblem(phase("begin"), Reason.CONFLICT, detail);
      });
    }

    @Test
    void checksWithoutChangingAnything() {
      assertUnchanged(
          () -> assertHas(admin.get(ORDERS + CHECK).ok(), "{'targetStore':'west','units':3}"));
    }

    @Test
    void refusesWhatCannotMove() {
      assertProblem(admin.get(SHOP + "sessions" + CHECK), Reason.CONFLICT, "can't prove");
      assertProblem(admin.get(SHOP + "reports" + CHECK), Reason.CONFLICT, "archive its logs");
      assertProblem(owner.get(ORDERS + CHECK), Reason.FORBIDDEN, "local/sandbox");
      assertProblem(
          admin.get(ORDERS + "/move-check?targetCluster=LOCAL"), Reason.INVALID, "already");
      assertProblem(admin.get(ORDERS + "/move-check?targetCluster=mars"), Reason.NOT_FOUND, "mars");
      assertProblem(admin.get(ORDERS + CHECK + "&storageClass=gold"), Reason.CONFLICT, "gold");

      patch("shop/unitsets/orders", "{'spec':{'pause':true}}");
      observe("shop/unitsets/orders", "");
      assertRefused("paused");
    }

    @Test
    void needsTheRoleOwnerInBothProjects() {
      hub.addAccount("tina", List.of());
      grant("tina", "sandbox", "owner");
      grant("tina", "shop", "viewer");
      HubTestClient targetOwner = hub.as("tina");
      hibernateSource();
      Map<String, String> creation =
          Map.of(
              "sourceCluster",
              "local",
              "sourceProject",
              "shop",
              "name",
              "orders",
              "backup",
              BACKUP);

      assertUnchanged(() -> {
        for (HubTestClient user : List.of(viewer, operator, developer, owner, targetOwner)) {
          assertProblem(user.get(ORDERS + CHECK), Reason.FORBIDDEN, "owner in both projects");
          assertProblem(phase(user, "begin"), Reason.FORBIDDEN, "owner in both projects");
          assertProblem(user.post(MOVES, creation), Reason.FORBIDDEN, "owner in both projects");
          assertProblem(
              user.post(MOVES + "?dryRun", creation), Reason.FORBIDDEN, "owner in both projects");
        }
        for (HubTestClient user : List.of(viewer, operator, developer, targetOwner)) {
          for (String phase : List.of("stop-replicas", "stop-primary", "hibernate")) {
            phase(user, phase).problem(Reason.FORBIDDEN);
          }
        }
        phase(viewer, "back-up").problem(Reason.FORBIDDEN);
        phase(viewer, "finish-archive").problem(Reason.FORBIDDEN);
        hub.as("nobody").get(ORDERS + "/move").problem(Reason.FORBIDDEN);
        owner.get(MOVES + "/orders").problem(Reason.FORBIDDEN);
        owner.delete(MOVES + "/orders").problem(Reason.FORBIDDEN);
      });
    }

    private void grant(String user, String project, String role) {
      admin
          .post(
              "/role-bindings",
              tree(
                  "{'cluster':'local','project':'%s','role':'%s','subjectKind':'user','subject':'%s'}"
                      .formatted(project, role, user)))
          .ok();
    }

    @Test
    void requiresTheBucketAndItsKeyInTheTarget() {
      assertProblem(
          admin.get(ORDERS + CHECK.replace("sandbox", "nope")), Reason.INVALID, "no project nope");
      patch("sandbox/backupstores/west", "{'spec':{'bucket':'other'}}");
      assertRefused("no backup store for the bucket backups");

      patch(
          "sandbox/backupstores/west", "{'spec':{'bucket':'backups','secretRef':{'name':'keys'}}}");
      patch("shop/backupstores/s3", "{'spec':{'encryption':'AES256','secretRef':{'name':'keys'}}}");
      addSecret("shop", "keys", "encryptionKey: one");
      addSecret("sandbox", "keys", "encryptionKey: two");
      assertRefused("lacks the encryption key");

      addSecret("sandbox", "keys", "encryptionKey: two, encryptionKey.1: one");
      admin.get(ORDERS + CHECK).ok();
    }

    @Test
    void refusesUnencryptedBackupsForAStoreThatRequiresAuthentication() {
      patch(
          "sandbox/backupstores/west",
          "{'spec':{'encryption':'AES256','secretRef':{'name':'keys'},'requireAuthentication':true}}");
      assertRefused("accepts only authenticated backups");
    }

    @Test
    void neverReplacesASecretOfTheTarget() {
      addSecret("sandbox", "orders-reader-password", "password: other");

      assertRefused("Secret orders-reader-password that differs");
    }

    @Test
    void refusesEachPhaseUntilThePreviousOneHasTakenEffect() {
      assertProblem(phase("stop-replicas"), Reason.CONFLICT, "is not being moved");
      phase("begin").ok();
      phase("stop-replicas").ok();
      assertThat(stored("shop/units/orders-1").at("/spec/startup").asBoolean(true)).isTrue();
      assertProblem(phase("stop-primary"), Reason.CONFLICT, "stops last");

      reportStopped("orders-0", "orders-2");
      phase("stop-primary").ok();
      assertProblem(phase("finish-archive"), Reason.CONFLICT, "may still accept writes");

      reportStopped("orders-1");
      assertProblem(phase("hibernate"), Reason.CONFLICT, "may lack commits");

      finishArchive();
      assertProblem(create("", Map.of()), Reason.CONFLICT, "has not stayed hibernated");

      phase("hibernate").ok();
      phase("hibernate").ok();
      assertHas(
          viewer.get(ORDERS + "/move").ok(),
          "{'target':'local/sandbox','finalPosition':'%s','unstoppedUnits':[]}"
              .formatted(POSITION));
    }

    @Test
    void distrustsAPositionFromBeforeAUnitRanAgain() {
      stopAll();
      finishArchive();
      patch("shop/units/orders-1", "{'spec':{'startup':true}}");
      patch("shop/units/orders-1", "{'spec':{'startup':false}}");
      reportStopped("orders-1");
      assertProblem(phase("hibernate"), Reason.CONFLICT, "may lack commits");

      finishArchive();
      phase("hibernate").ok();
      patch("shop/unitsets/orders", "{'spec':{'hibernate':false}}");
      patch("shop/unitsets/orders", "{'spec':{'hibernate':true}}");
      assertProblem(create("", Map.of()), Reason.CONFLICT, "has not stayed hibernated");
    }

    @Test
    void createsTheTargetOnceWithItsPasswordsAndShowsThemNowhere() {
      hibernateSource();

      String shown = create("?dryRun", Map.of()).text() + create("", Map.of()).ok();

      assertHas(
          stored("sandbox/unitsets/orders").path("spec"),
          """
          {'units':3,'version':'17.10','parameters':{'max_connections':'200'},'hibernate':null,
           'backup':{'store':'west'},'restoreFrom':{'store':'west','parameters':{'until':'%s'}}}\
          """
              .formatted(POSITION));
      for (String secret :
          List.of("orders-secret", "orders-reader-password", "orders-shop-owner-password")) {
        assertThat(stored("sandbox/secrets/" + secret).path("data"))
            .isEqualTo(stored("shop/secrets/" + secret).path("data"));
      }
      assertThat(exists("sandbox/databases/orders-shop")).isTrue();
      assertThat(exists("sandbox/databaseusers/orders-reader")).isTrue();
      assertThat(exists("sandbox/databaseusers/orders-shop-owner")).isFalse();
      assertThat(shown + admin.get("/audit").text())
          .doesNotContain(
              RecordedCluster.SECRET,
              Base64.getEncoder()
                  .encodeToString(RecordedCluster.SECRET.getBytes(StandardCharsets.UTF_8)));
      assertUnchanged(() -> create("", Map.of()).ok());
      assertHas(admin.get(MOVES + "/orders").ok(), "{'done':false,'failed':false}");
    }

    @Test
    void neverAdvisesToDeleteATargetThatCameFromThisSource() {
      hibernateSource();
      create("", Map.of()).ok();
      patch(
          "shop/unitsets/orders",
          "{'metadata':{'annotations':{'%s':'0/1'}}}".formatted(Names.ANNOTATION_MOVED_POSITION));

      assertProblem(create("", Map.of()), Reason.CONFLICT, "has already been moved");
    }

    @Test
    void startsTheSourceOnlyWhenTheTargetIsStoppedAndThenFailsTheMove() {
      hibernateSource();
      create("", Map.of()).ok();
      Map<String, String> start = Map.of("operation", "start");
      eventually(() ->
          assertProblem(
              owner.post(ORDERS + "/operations?dryRun", start), Reason.CONFLICT, "there first"));
      assertProblem(
          owner.patch(ORDERS, json("{'spec':{'hibernate':false}}")),
          Reason.CONFLICT,
          "operation start");

      observe("sandbox/unitsets/orders", ",'state':'Hibernated'");

      eventually(() ->
          assertThat(owner.post(ORDERS + "/operations?dryRun", start).text())
              .contains("both will accept writes"));
      assertProblem(
          owner.post(ORDERS + "/operations", start), Reason.CONFIRMATION_REQUIRED, "orders");
      owner.post(ORDERS + "/operations?confirm=orders", start).ok();

      assertHas(viewer.get(ORDERS + "/move").ok(), "{'target':null,'finalPosition':null}");
      assertHas(admin.get(MOVES + "/orders").ok(), "{'done':false,'failed':true}");
    }

    @Test
    void deletesOnlyATestRestore() {
      create("", Map.of("testName", "move-test-7")).ok();
      assertHas(
          stored("sandbox/unitsets/move-test-7").path("spec"),
          "{'units':1,'backup':null,'restoreFrom':{'parameters':{'until':'latest'}}}");

      assertProblem(
          admin.delete("/clusters/local/projects/shop/moves/orders"),
          Reason.CONFLICT,
          "not deleted");
      admin.delete(MOVES + "/move-test-7").ok();

      assertThat(exists("sandbox/unitsets/move-test-7")).isFalse();
    }
  }
}
