package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.fleet.MaskScripts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests clones and snapshots, on the recorded cluster. The tests play the runtime. */
class CloneApiIT extends WithFreshRecording {
  CloneApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(folder);
  }

  @Nested
  class Clones extends WithTickets {
    private static final String CLONES = SHOP_PROJECT + "/clones";
    private static final String DEV = CLONES + "/dev";
    private static final String SCRIPT =
        "DELETE FROM vips WHERE name = 'Ada' OR card = 4711081500; -- ${x}";

    Clones() {
      super(shared);
    }

    @Test
    void listsClonesWithoutTheirScripts() {
      HubTestClient.Answer list = viewer.get(CLONES + "?from=orders");

      assertHas(
          named(list, "orders-masked"),
          "{'masked':true,'failed':false,'data':{'method':'Snapshot'},'allowedProjects':['sandbox']}");
      assertHas(
          named(list, "orders-qa"),
          "{'phase':'Ready','masked':false,'failed':true,'expires':null}");
      assertThat(list.text()).doesNotContain("example.com");
      assertThat(viewer.get(CLONES + "?from=reports").items()).isEmpty();
      assertHas(viewer.get(ORDERS_SET).ok(), "{'clonable':true,'maskable':true,'asClone':null}");
      assertHas(
          admin.get("/clusters/local/projects/analytics/unitsets/events").ok(),
          "{'clonable':false}");
    }

    @Test
    void aNewProjectsReviewNamesTheClonesThatAreSharedWithItsName() {
      patch("shop/clones/orders-masked", "{'spec':{'allowedNamespaces':['former']}}");
      patch("shop/unitsets/reports", "{'metadata':{'labels':{'upm.io/clone':'a'}}}");

      eventually(() ->
          assertThat(
                  admin
                      .post("/clusters/local/projects?dryRun=true", Map.of("name", "former"))
                      .ok()
                      .path("warnings")
                      .toString())
              .contains("may copy these clones: shop/orders-masked"));
      String clone = CLONES + "/orders-masked";
      assertThat(owner.patch(clone, json("{'stopSharingWith':['fromer']}")).invalidField())
          .isEqualTo("stopSharingWith");
      owner.patch(clone, json("{'stopSharingWith':['former']}")).ok();
      assertThat(stored("shop/clones/orders-masked").at("/spec/allowedNamespaces")).isEmpty();
    }

    @Test
    void aHibernatedSourceWithoutBackupsIsRefusedWithItsRemedy() {
      patch("shop/unitsets/orders", "{'spec':{'hibernate':true,'backup':null}}");

      assertHas(
          owner.post(CLONES + "?dryRun=true", Map.of("name", "dev", "from", "orders")).json(),
          "{'remedy':{'operation':'start'}}");
      assertProblem(
          owner.post(CLONES + "/orders-masked/refresh?dryRun=true", "{}"),
          Reason.CONFLICT,
          "Start it first");
    }

    @Test
    void aScriptIsNoWayRoundTheApprovalOfARestore() {
      protectShop();
      saveRule("restores", "{'approvals':1,'actions':['unitset.restore']}");
      var request = Map.of("name", "dev", "from", "orders", "mask", SCRIPT, "expiresAfter", "3d");
      developer.post(CLONES, request).problem(Reason.FORBIDDEN);
      long number = ticketOf(owner.post(CLONES, request));
      awaitState(number, "awaitingApproval");
      assertThat(each(ticket(number).at("/approval/requirements"), "rule")).contains("restores");
      assertThat(ticket(number).at("/plan/changes/0/manifest").asText()).contains("4711081500");
      assertThat(exists("shop/clones/dev")).isFalse();

      decide(admin, number, "approve").ok();

      eventually(() -> assertThat(exists("shop/clones/dev")).isTrue());
      assertThat(stored("shop/clones/dev").at("/spec/mask").asText()).isEqualTo(SCRIPT);
      reportReady("dev");
      awaitState(number, "done");

      long refresh =
          ticketOf(owner.post(DEV + "/refresh", Map.of("mask", SCRIPT + "\nSELECT 4711081500;")));
      awaitState(refresh, "awaitingApproval");
      decide(admin, refresh, "approve").ok();
      eventually(
          () -> assertThat(stored("shop/clones/dev").at("/spec/mask").asText()).contains("SELECT"));
      reportReady("dev");
      awaitState(refresh, "done");
      assertThat(admin.get("/audit?limit=200").text())
          .contains(MaskScripts.digest(SCRIPT))
          .doesNotContain("4711081500", "Ada");
    }

    @Test
    void aRuleForClonesAlsoCoversThoseThatCountAsARestore() {
      createMaskedClone();
      saveRule(
          "clones",
          "{'approvals':1,'actions':['clone.create','clone.refresh','clone.delete','switchover.promote']}");

      assertThat(needsApproval(CLONES, Map.of("name", "mine", "from", "orders"))).isTrue();
      assertThat(needsApproval(DEV + "/refresh", Map.of("mask", "SELECT 1"))).isTrue();
      ticketOf(owner.delete(DEV + "?confirm=dev"));
    }

    @Test
    void onlyWhatIsMaskedAlreadyNeedsLessThanARestore() {
      createMaskedClone();
      saveRule("restores", "{'approvals':1,'actions':['unitset.restore']}");
      String past = Instant.now().minusSeconds(60).toString();

      assertThat(needsApproval(CLONES, Map.of("name", "mine", "from", "dev"))).isFalse();
      assertThat(needsApproval(DEV + "/refresh", Map.of())).isFalse();
      assertThat(needsApproval(DEV + "/refresh", Map.of("mask", SCRIPT))).isFalse();

      assertThat(needsApproval(CLONES, Map.of("name", "mine", "from", "orders"))).isTrue();
      assertThat(needsApproval(DEV + "/refresh", Map.of("mask", "SELECT 1"))).isTrue();
      assertThat(needsApproval(DEV + "/refresh", Map.of("until", past))).isTrue();
      assertThat(needsApproval(CLONES + "/orders-qa/refresh", Map.of())).isTrue();
      var ofBackup = Map.of("name", "mine", "from", "dev", "backup", "old");
      assertThat(owner.post(CLONES + "?dryRun=true", ofBackup).invalidField()).isEqualTo("backup");
      server.apply(
          "/apis/upm.syntropycloud.io/v1alpha1/namespaces/shop/backups/old",
          "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: Backup, metadata: {name: old}, spec: {unitSet: dev, type: postgresql, action: volume-snapshot}}");
      assertThat(needsApproval(CLONES, ofBackup)).isTrue();
      assertThat(
              needsApproval(
                  CLONES,
                  Map.of(
                      "name",
                      "mine",
                      "from",
                      "dev",
                      "mask",
                      "SELECT 1",
                      "allowedProjects",
                      List.of("sandbox"))))
          .isTrue();

      // Another database has got the name of the masked clone.
      patch("shop/unitsets/dev", "{'metadata':{'labels':{'upm.io/clone':null}}}");
      assertThat(needsApproval(CLONES, Map.of("name", "mine", "from", "dev"))).isTrue();
    }

    @Test
    void theRightToWriteClonesAloneCopiesOnlyMaskedData() {
      createMaskedClone();
      String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/";
      server.apply(
          rbac + "roles/cloner",
          "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: cloner}, rules: [{apiGroups: [platform.upm.syntropycloud.io], resources: [clones], verbs: [create, patch]}]}");
      server.apply(
          rbac + "rolebindings/cloner",
          "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: cloner}, roleRef: {kind: Role, name: cloner}, subjects: [{kind: User, name: 'upm:dev'}]}");
      try {
        eventually(() ->
            developer.post(CLONES + "?dryRun=true", Map.of("name", "mine", "from", "dev")).ok());
        assertProblem(
            developer.post(CLONES, Map.of("name", "mine", "from", "orders", "mask", "SELECT 1")),
            Reason.FORBIDDEN,
            "as a restore does");
        assertProblem(
            developer.post(DEV + "/refresh", Map.of("mask", "SELECT 1")),
            Reason.FORBIDDEN,
            "as a restore does");
        assertHas(
            admin.get("/audit?filter=user:dev").items().getFirst(), "{'action':'clone.refresh'}");
      } finally {
        server.delete(rbac + "rolebindings/cloner");
        server.delete(rbac + "roles/cloner");
      }
    }

    @Test
    void anotherProjectCopiesOnlyAMaskedCloneThatAllowsIt() {
      String projects = "/clusters/local/projects/";
      var masked = Map.of("name", "mine", "from", "orders-masked", "fromProject", "shop");

      assertThat(admin.post(projects + "analytics/clones", masked).invalidField())
          .isEqualTo("from");
      for (String source : List.of("orders", "orders-qa")) {
        var request = Map.of("name", "mine", "from", source, "fromProject", "shop");
        assertThat(admin.post(projects + "sandbox/clones", request).invalidField())
            .isEqualTo("from");
      }
      admin.post(projects + "sandbox/clones", masked).ok();
      assertHas(
          stored("sandbox/clones/mine"), "{'spec':{'namespace':'shop','unitSet':'orders-masked'}}");

      var unseen = Map.of("name", "mine", "from", "warehouse", "fromProject", "analytics");
      assertThat(owner.post(CLONES + "?dryRun=true", unseen).ok().path("warnings").toString())
          .contains("You can't view project analytics");
    }

    @Test
    void aFailedRefreshIsTheOutcomeOfItsChange() {
      createMaskedClone();
      long id = owner.post(DEV + "/refresh", "{}").ok().path("id").asLong();
      assertProblem(owner.post(DEV + "/refresh", "{}"), Reason.CONFLICT, "being copied already");

      patch(
          "shop/clones/dev/status",
          "{'status':{'observedGeneration':2,'message':'The volume is full.','conditions':[{'type':'Copied','status':'False','reason':'Failed','message':'Full.','lastTransitionTime':'2027-01-01T00:00:00Z'}]}}");

      eventually(() ->
          assertThat(owner.get("/me/changes/" + id).text())
              .contains("failed", "The volume is full."));
    }

    @Test
    void aStaleRefreshChangesNothingAndLogsNoScript() {
      createMaskedClone();
      HubTestClient first = owner.withHeader("If-Match", owner.get(DEV).ok().path("etag").asText());
      admin.patch(DEV, Map.of("expiresIn", "7d")).ok();
      reportReady("dev");

      assertUnchanged(() -> {
        HubTestClient.Answer conflict =
            first.post(DEV + "/refresh", Map.of("mask", "SELECT 4711081500"));
        assertProblem(conflict, Reason.STALE, "Clone dev has been changed");
        assertThat(conflict.json().at("/current/expires"))
            .isEqualTo(owner.get(DEV).ok().path("expires"));
      });
      assertThat(admin.get("/audit?limit=200").text()).doesNotContain("4711081500");
    }

    @Test
    void aReviewIsTiedToItsSource() {
      createMaskedClone();
      var request = Map.of("name", "mine", "from", "dev");
      String review = owner.post(CLONES + "?dryRun=true", request).ok().path("review").asText();
      server.delete(pathOf("shop/clones/dev")).orThrow();

      owner.post(CLONES + "?reviewed=" + review, request).problem(Reason.STALE);
    }

    @Test
    void anEarlierExpiryCountsAsADeletion() {
      createMaskedClone();
      saveRule("deletions", "{'approvals':1,'actions':['unitset.delete']}");

      assertThat(owner.patch(DEV + "?dryRun=true", Map.of("expiresIn", "7d")).ok().toString())
          .containsPattern("It expires at 2\\S+Z\\.")
          .doesNotContainPattern("\\b\\d{6}s\\b");
      assertHas(owner.patch(DEV, Map.of("expiresIn", "7d")).ok(), "{'state':'applied'}");
      assertThat(Instant.parse(owner.get(DEV).ok().path("expires").asText()))
          .isAfter(Instant.now().plusSeconds(6 * 86_400));
      ticketOf(owner.patch(DEV, Map.of("expiresIn", "1h")));
      ticketOf(owner.delete(DEV + "?confirm=dev"));
    }

    @Test
    void theSetOfACloneStandsForIt() {
      createMaskedClone();
      String set = SHOP_PROJECT + "/unitsets/dev";
      assertHas(
          viewer.get(set).ok(),
          "{'asClone':{'from':'orders','masked':true},'row':{'cloned':true}}");

      assertThat(viewer.get(set).text()).contains("restoreFrom").doesNotContain("4711081500");

      patch("shop/clones/dev/status", "{'status':{'phase':'Refreshing'}}");
      assertProblem(
          owner.patch(set, json("{'spec':{'units':2}}")), Reason.CONFLICT, "being copied");
      assertThat(owner.delete(set + "?confirm=dev").ok().path("summary").asText())
          .contains("Delete the clone dev with its volumes");
      assertThat(exists("shop/clones/dev")).isFalse();
    }

    @Test
    void aStagingSetIsNeitherChangedNorCopied() {
      addSet("clone-abc-2", "upm.io/clone: abc, upm.io/trial-of: clone-abc-2");
      String set = SHOP_PROJECT + "/unitsets/clone-abc-2";

      assertHas(viewer.get(set).ok(), "{'staging':true,'asClone':null}");
      assertProblem(
          owner.post(set + "/backups", Map.of("snapshot", true)),
          Reason.CONFLICT,
          "UPM manages it");
      assertThat(owner.post(CLONES, Map.of("name", "mine", "from", "clone-abc-2")).invalidField())
          .isEqualTo("from");
    }

    @Test
    void refusesAnUnclearRequest() {
      assertUnchanged(() ->
          Map.of(
                  "'name':'reports','from':'orders'",
                  "name",
                  "'name':'orders-qa','from':'orders'",
                  "name",
                  "'name':'dev','from':'ordres'",
                  "from",
                  "'name':'dev','from':'orders','mask':''",
                  "mask",
                  "'name':'dev','from':'orders','mask':'%s'".formatted("x".repeat(60_001)),
                  "mask",
                  "'name':'dev','from':'sessions','mask':'FLUSHALL'",
                  "mask",
                  "'name':'dev','from':'orders','expiresAfter':'3'",
                  "expiresAfter",
                  "'name':'dev','from':'orders','until':'2999-01-01T00:00:00Z'",
                  "until",
                  "'name':'dev','from':'orders','until':''",
                  "until",
                  "'name':'dev','from':'orders','allowedProjects':['sandbox']",
                  "allowedProjects")
              .forEach((request, field) ->
                  assertThat(owner.post(CLONES, json("{" + request + "}")).invalidField())
                      .isEqualTo(field)));
      owner
          .post(
              CLONES + "?dryRun=true",
              Map.of("name", "dev", "from", "orders", "mask", "x".repeat(60_000)))
          .ok();
    }

    @Test
    void aSnapshotIsTakenListedAndRestored() {
      String backups = ORDERS_SET + "/backups";
      assertThat(operator.post(backups, Map.of("snapshot", true, "store", "s3")).invalidField())
          .isEqualTo("store");
      assertThat(
              operator
                  .post(SHOP_PROJECT + "/unitsets/sessions/backups", Map.of("snapshot", true))
                  .invalidField())
          .isEqualTo("snapshot");
      JsonNode snapshot = created("backups", operator.post(backups, Map.of("snapshot", true)));
      assertHas(snapshot, "{'spec':{'action':'volume-snapshot','store':null}}");
      String name = snapshot.at("/metadata/name").asText();
      String restores = SHOP_PROJECT + "/restores";
      var request = Map.of("name", "copy", "from", "orders", "backup", name);
      assertThat(owner.post(restores, request).invalidField()).isEqualTo("backup");

      patch(
          "shop/backups/%s/status".formatted(name),
          "{'status':{'phase':'Succeeded','engineVersion':'17.10','completionTime':'%s'}}"
              .formatted(Instant.now()));

      assertHas(named(viewer.get(backups), name), "{'content':'snapshot','restorable':true}");
      assertThat(
              owner
                  .post(
                      restores,
                      Map.of("name", "copy", "from", "orders", "backup", name, "until", "latest"))
                  .invalidField())
          .isEqualTo("backup");
      assertHas(
          created("unitsets", owner.post(restores, request)),
          "{'spec':{'restoreFrom':{'snapshot':'%s','backup':null}}}".formatted(name));
      assertThat(viewer.get(ORDERS_SET + "/operations").text())
          .doesNotContain("action:volume-snapshot");
    }

    @Test
    void aNewBackupPolicyKeepsTheScheduleOfSnapshots() {
      String schedules = ORDERS_SET + "/backup-schedules";
      patch("shop/unitsets/orders", "{'spec':{'backup':{'snapshots':{'keepFor':'2d'}}}}");
      ObjectNode listed = owner.get(schedules).ok().path("policy").deepCopy();

      owner.put(schedules, listed.put("keepFor", "30d")).ok();
      owner.put(schedules, Map.of("store", "s3", "keepFor", "40d")).ok();

      assertHas(
          stored("shop/unitsets/orders"),
          "{'spec':{'backup':{'keepFor':'40d','snapshots':{'keepFor':'2d'}}}}");
    }

    private boolean needsApproval(String path, Map<String, ?> request) {
      return owner.post(path + "?dryRun=true", request).ok().has("approval");
    }

    private void createMaskedClone() {
      var request = Map.of("name", "dev", "from", "orders", "mask", SCRIPT, "expiresAfter", "3d");
      JsonNode clone = created("clones", owner.post(CLONES, request));
      reportReady("dev");
      addSet("dev", "upm.io/clone: '%s'".formatted(clone.at("/metadata/uid").asText()));
    }

    private void reportReady(String name) {
      patch(
          "shop/clones/%s/status".formatted(name),
          "{'status':{'phase':'Ready','message':'Ready.','observedGeneration':%d,'data':{'method':'Snapshot','time':'2027-01-01T00:00:00Z','masked':true,'version':'17.10'}}}"
              .formatted(stored("shop/clones/" + name).at("/metadata/generation").asLong()));
    }

    private void addSet(String name, String labels) {
      server.apply(
          pathOf("shop/unitsets/" + name),
          "{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, metadata: {name: %s, labels: {%s}}, spec: {type: postgresql, version: '17.10', units: 1, storageSize: 1Gi, disposable: true, restoreFrom: {snapshot: noon, parameters: {mask: SELECT 4711081500}}}}"
              .formatted(name, labels));
    }
  }
}
