package io.upm.hub;

import static io.upm.hub.ApiProbe.ANALYTICS;
import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.RUNNING_CALL;
import static io.upm.hub.ApiProbe.SHOP;
import static io.upm.hub.OnRecordedHub.assertHas;
import static io.upm.hub.OnRecordedHub.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations: what is offered, and what each writes to the API server. */
abstract class OperationApiCases extends OnRecordedHub {
  OperationApiCases(RecordedHub hub) {
    super(hub);
  }

  @Test
  void saysWhyAnOperationIsNotPossible() {
    JsonNode forOwner = owner.get(ORDERS + "/operations").ok().path("offers");
    JsonNode forOperator = operator.get(ORDERS + "/operations").ok().path("offers");

    assertHas(
        one(forOwner, "id", "switchover"),
        "{'available':true,'schema':{'properties':{'to':{'enum':['orders-0','orders-2']}}}}");
    assertHas(
        one(forOwner, "id", "promote"),
        "{'available':false,'reason':'The primary is healthy. Use a switchover instead.'}");
    assertThat(each(forOwner, "id"))
        .contains("action:rebuild-indexes")
        .doesNotContain("action:drop-database", "action:physical-backup");
    assertHas(
        one(forOperator, "id", "scale"),
        "{'available':false,'reason':'This needs the role owner in project shop.'}");
    assertThat(each(viewer.get(ORDERS + "/operations").ok().path("offers"), "available"))
        .containsOnly("false");
    assertProblem(start("resume", "{}"), Reason.CONFLICT, "not paused");
    assertProblem(
        owner.post(SHOP + "/unitsets/reports/operations", Map.of("operation", "switchover")),
        Reason.CONFLICT,
        "not possible for reports");
  }

  @Test
  void offersNoFencingInAModeWithoutIt() {
    String operations = SHOP + "/unitsets/sessions/operations";
    assertThat(each(owner.get(operations).ok().path("offers"), "id")).contains("fence");

    patch(
        "shop/redisreplications/sessions/status",
        "{'status':{'topology':{'sessions-0':{'fencingObstacle':'Stop the unit instead.'}}}}");

    eventually(() ->
        assertThat(each(owner.get(operations).ok().path("offers"), "id"))
            .doesNotContain("fence", "unfence"));
  }

  @Test
  void offersTheActionsOfAnInstalledPlugin() {
    String operations = ANALYTICS + "/unitsets/registry/operations";
    assertThat(each(admin.get(operations).ok().path("offers"), "id"))
        .contains("action:snapshot")
        .doesNotContain("switchover");

    JsonNode change =
        admin
            .post(
                operations,
                json(
                    "{'operation':'action:snapshot','parameters':{'parameters':{'name':'nightly'}}}"))
            .ok();

    assertHas(
        stored("analytics/grpccalls/" + change.at("/created/name").asText()).path("spec"),
        "{'type':'etcd','action':'snapshot','targetUnit':'registry-0','parameters':{'name':'nightly'}}");
  }

  @Test
  void anActionThatReadsABucketTakesABackupStore() {
    JsonNode store =
        one(owner.get(ORDERS + "/operations").ok().path("offers"), "id", "action:verify")
            .at("/schema/properties/store");
    String name = store.path("default").asText();
    assertThat(store.path("enum")).extracting(JsonNode::asText).contains(name);

    JsonNode change =
        start(
                "action:verify",
                "{'store':'%s','parameters':{'source':'s3://backups/shop/orders/a/'}}"
                    .formatted(name))
            .ok();

    assertHas(
        stored("shop/grpccalls/" + change.at("/created/name").asText()).path("spec"),
        "{'store':'%s'}".formatted(name));
  }

  @Test
  void aViewerSeesNoValueThatAnErrorQuotes() {
    String message = "Backup a failed: card-4711";
    String backup = owner.get(ORDERS + "/backups").ok().at("/items/0/name").asText();
    patch(
        "shop/backups/%s/status".formatted(backup),
        "{'status':{'phase':'Failed','message':'%s'}}".formatted(message));
    patch(
        "shop/unitsets/orders/status",
        "{'status':{'conditions':[{'type':'Ready','status':'False','reason':'Failed','lastTransitionTime':'2026-01-01T00:00:00Z','message':'%s'}]}}"
            .formatted(message));

    for (String path :
        List.of(ORDERS, ORDERS + "/backups", ORDERS + "/events", "/unitsets", "/problems")) {
      eventually(() -> assertThat(developer.get(path).text()).as(path).contains(message));
      assertThat(viewer.get(path).text())
          .as(path)
          .contains("Backup a failed: <redacted>")
          .doesNotContain("card-4711");
    }
  }

  @Test
  void showsProgressOnlyWhileAnActionRuns() {
    Answer calls = viewer.get(ORDERS + "/operations");

    assertHas(
        named(calls, RUNNING_CALL),
        "{'phase':'Running','percent':42,'secondsLeft':152,'cancellable':true}");
    assertHas(
        named(calls, "orders-1-rebuild-indexes-m4q8z"), "{'phase':'Failed','cancellable':false}");
    assertThat(calls.items())
        .filteredOn(call -> call.has("ended"))
        .isNotEmpty()
        .noneMatch(call -> call.has("percent"));
  }

  @Test
  void cancelsARunningActionOnce() {
    operator.delete(ORDERS + "/operations/" + RUNNING_CALL).ok();

    assertHas(stored("shop/grpccalls/" + RUNNING_CALL), "{'spec':{'cancel':true}}");
    operator.delete(ORDERS + "/operations/" + RUNNING_CALL).problem(Reason.CONFLICT);
  }

  @Test
  void switchesOver() {
    JsonNode change = start("Switchover", "{'to':' ORDERS-2 '}").ok();

    assertHas(change, "{'command':'upm switchover orders --to orders-2 -n shop'}");
    JsonNode spec = stored("shop/postgresreplications/orders").path("spec");
    assertThat(spec.at("/primary/name").asText()).isEqualTo("orders-2");
    assertThat(each(spec.path("standby"), "name"))
        .containsExactlyInAnyOrder("orders-0", "orders-1");
  }

  @Test
  void promotesOnlyWithoutAHealthyPrimary() {
    assertProblem(start("promote", "{'to':'orders-2'}"), Reason.CONFLICT, "Use a switchover");
    patch(
        "shop/postgresreplications/orders/status",
        "{'status':{'ready':false,'topology':{'orders-1':{'ready':false}}}}");
    String request =
        json("{'operation':'promote','parameters':{'to':'orders-2','acceptDataLoss':true}}");

    operator.post(ORDERS + "/operations", request).problem(Reason.CONFIRMATION_REQUIRED);
    operator.post(ORDERS + "/operations?confirm=orders-2", request).ok();

    JsonNode topology = stored("shop/postgresreplications/orders");
    assertHas(
        topology.at("/spec/promotion"),
        "{'to':'orders-2','acceptDataLoss':true,'epoch':%s}"
            .formatted(topology.at("/status/epoch")));
  }

  @Test
  void fencesAndUnfences() {
    start("fence", "{'unit':'orders-2'}").ok();
    assertThat(standby("orders-2").path("isolated").asBoolean()).isTrue();

    start("unfence", "{'unit':'orders-2'}").ok();
    assertThat(standby("orders-2").path("isolated").asBoolean()).isFalse();
  }

  @Test
  void rebuildsAReplica() {
    Answer change =
        operator.post(
            ORDERS + "/operations?confirm=orders-2",
            json("{'operation':'rebuild','parameters':{'unit':'orders-2'}}"));

    assertHas(
        created("grpccalls", change).path("spec"),
        "{'action':'clone','targetUnit':'orders-2','parameters':{'donor':'orders-0'}}");
  }

  @Test
  void restartsTheSetOrOneUnit() {
    assertHas(
        start("restart", "{}").ok(),
        "{'summary':'Restart orders-2, then orders-0, then orders-1.'}");
    assertThat(stored("shop/unitsets/orders").at("/metadata/annotations").has("upm.io/restartedAt"))
        .isTrue();

    assertThat(start("restart", "{'unit':'orders-1'}").ok().at("/warnings/0").asText())
        .contains("Writes fail");
    assertThat(stored("shop/units/orders-1").findValues("upm.io/restartedAt")).hasSize(1);
    assertThat(stored("shop/units/orders-0").findValues("upm.io/restartedAt")).isEmpty();
  }

  @Test
  void stopsAndStartsAUnit() {
    start("stop", "{'unit':'orders-2'}").ok();
    assertHas(stored("shop/units/orders-2"), "{'spec':{'startup':false}}");
    assertHas(stored("shop/units/orders-0"), "{'spec':{'startup':true}}");

    start("start", "{}").ok();
    assertHas(stored("shop/units/orders-2"), "{'spec':{'startup':true}}");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stopsTheRemainingUnitsIfAScaleInDeletesOne(boolean duringDryRun) {
    String last = "shop/units/orders-2";
    deleteBeforeFirstPatch(last, duringDryRun);

    owner.post(ORDERS + "/operations?confirm=orders", Map.of("operation", "stop")).ok();

    assertThat(exists(last)).isFalse();
    assertHas(stored("shop/units/orders-0"), "{'spec':{'startup':false}}");
    assertHas(stored("shop/units/orders-1"), "{'spec':{'startup':false}}");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusesToRestartAUnitThatAScaleInDeletes(boolean duringDryRun) {
    deleteBeforeFirstPatch("shop/units/orders-2", duringDryRun);

    assertProblem(start("restart", "{'unit':'orders-2'}"), Reason.NOT_FOUND, "orders-2");
  }

  private void deleteBeforeFirstPatch(String unit, boolean duringDryRun) {
    patch(unit, "{'metadata':{'finalizers':null}}");
    cluster.beforeEachRequest(request -> {
      if (request.method().equals("PATCH") && request.path().contains("dryRun") == duringDryRun) {
        server.delete(pathOf(unit));
      }
    });
  }

  @Test
  void hibernatesPausesAndResumes() {
    owner
        .post(
            SHOP + "/unitsets/sessions/operations?confirm=sessions",
            Map.of("operation", "hibernate"))
        .ok();
    assertHas(stored("shop/unitsets/sessions"), "{'spec':{'hibernate':true}}");
    owner.post(SHOP + "/unitsets/archive/operations", Map.of("operation", "start")).ok();
    assertThat(stored("shop/unitsets/archive").at("/spec/hibernate").asBoolean()).isFalse();

    assertThat(start("pause", "{}").status()).isEqualTo(200);
    assertHas(stored("shop/unitsets/orders"), "{'spec':{'pause':true}}");
    start("resume", "{}").ok();
    assertThat(stored("shop/unitsets/orders").at("/spec/pause").asBoolean()).isFalse();
  }

  @Test
  void scalesResizesAndUpgrades() {
    assertThat(start("scale", "{'units':' 2 '}").ok().at("/warnings/0").asText())
        .contains("are kept");
    start("resize", "{'memory':'2 GB','cpu':'500m','storageSize':'50gi'}").ok();
    start("upgrade", "{'version':'v17.11'}").ok();

    assertHas(
        stored("shop/unitsets/orders").path("spec"),
        """
        {'units':2,'version':'17.11','storageSize':'50Gi',
         'resources':{'requests':{'cpu':'500m','memory':'2Gi'},'limits':{'memory':'2Gi'}}}\
        """);
  }

  @Test
  void repeatsNoOperationWithTheSameIdempotencyKey() {
    HubTestClient retrying = operator.withHeader("Idempotency-Key", "rebuild-1");
    Map<String, String> request = Map.of("operation", "action:rebuild-indexes");
    JsonNode first = retrying.post(ORDERS + "/operations", request).ok();

    assertUnchanged(
        () -> assertThat(retrying.post(ORDERS + "/operations", request).ok()).isEqualTo(first));
  }

  @Test
  void theReviewOfARestoreInPlaceSaysThatAPromotionMayFollow() {
    JsonNode review =
        owner
            .post(
                SHOP + "/unitsets/sessions/operations?dryRun=true",
                Map.of(
                    "operation",
                    "action:restore",
                    "parameters",
                    Map.of("parameters", Map.of("source", "s3://backups/shop/sessions/1/"))))
            .ok();

    assertThat(review.path("warnings").toString()).contains("until you promote sessions-");
  }

  @Test
  void aReviewOfTheBestReplicaDoesNotSwitchToAnother() {
    String request = json("{'operation':'switchover'}");
    JsonNode review = owner.post(ORDERS + "/operations?dryRun=true", request).ok();
    String chosen = review.path("summary").asText().replaceAll(".* to (.*)\\.", "$1");
    patch(
        "shop/postgresreplications/orders/status",
        "{'status':{'topology':{'%s':{'ready':false}}}}".formatted(chosen));
    eventually(() ->
        assertThat(owner.post(ORDERS + "/operations?dryRun=true", request).ok().path("summary"))
            .isNotEqualTo(review.path("summary")));

    owner
        .post(ORDERS + "/operations?reviewed=" + review.path("review").asText(), request)
        .problem(Reason.STALE);
  }

  @Test
  void aRestoreInPlaceDoesNotStopThePrimaryOfReplicas() {
    assertProblem(
        start(
            "action:restore",
            "{'stopEngine':true,'parameters':{'source':'s3://backups/shop/orders/1/'}}"),
        Reason.CONFLICT,
        "3 units that replicate");
  }

  @Test
  void anActionUsesTheStoreThatItsFormShowsAsTheDefault() {
    JsonNode change =
        start("action:verify", "{'parameters':{'source':'s3://backups/shop/orders/a/'}}").ok();

    assertThat(
            stored("shop/grpccalls/" + change.at("/created/name").asText())
                .at("/spec/store")
                .asText())
        .isNotEmpty()
        .isEqualTo(stored("shop/unitsets/orders").at("/spec/backup/store").asText());
  }

  @Test
  void volumesThatCannotGrowAreNotResized() {
    String path = "/apis/storage.k8s.io/v1/storageclasses/growing";
    server.patch(path, json("{'allowVolumeExpansion':false}")).orThrow();
    try {
      assertProblem(
          start("resize", "{'storageSize':'50Gi'}"), Reason.CONFLICT, "can't grow to 50Gi");
      start("resize", "{'memory':'2Gi'}").ok();
    } finally {
      server.patch(path, json("{'allowVolumeExpansion':true}")).orThrow();
    }
  }

  @Test
  void aRestartSaysThatItIgnoresTheMaintenanceWindow() {
    patch(
        "shop/unitsets/orders",
        "{'spec':{'maintenanceWindow':{'schedule':'0 2 * * SUN','duration':'2h'}}}");

    eventually(() ->
        assertThat(
                owner
                    .post(ORDERS + "/operations?dryRun=true", json("{'operation':'restart'}"))
                    .text())
            .contains("doesn't wait for the maintenance window"));
  }

  private Answer start(String operation, String parameters) {
    return owner.post(
        ORDERS + "/operations", Map.of("operation", operation, "parameters", tree(parameters)));
  }

  private JsonNode standby(String name) {
    return one(stored("shop/postgresreplications/orders").at("/spec/standby"), "name", name);
  }
}
