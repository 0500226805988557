package io.upm.hub;

import static io.upm.hub.ApiProbe.ORDERS;
import static io.upm.hub.ApiProbe.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedHub;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that reviews say what will happen, and that users and auditors learn what did. */
abstract class OutcomeApiCases extends OnRecordedHub {
  OutcomeApiCases(RecordedHub hub) {
    super(hub);
  }

  @ParameterizedTest
  @CsvSource({"Succeeded, succeeded", "Failed, failed"})
  void anActionIsAuditedAsStartedUntilItsCallHasEnded(String phase, String outcome) {
    JsonNode change =
        operator.post(ORDERS + "/operations", json("{'operation':'action:rebuild-indexes'}")).ok();
    String result = "/me/changes/" + change.path("id");
    assertHas(operator.get(result).ok(), "{'state':'running'}");
    assertHas(entryOf(change), "{'outcome':'started'}");
    owner.get(result).problem(Reason.NOT_FOUND);

    patch(
        "shop/grpccalls/%s/status".formatted(change.at("/created/name").asText()),
        "{'status':{'phase':'%s','message':'The index is gone.'}}".formatted(phase));

    eventually(() -> assertHas(operator.get(result).ok(), "{'state':'%s'}".formatted(outcome)));
    assertHas(entryOf(change), "{'outcome':'%s'}".formatted(outcome));
    assertThat(entryOf(change).path("message").asText().contains("The index is gone."))
        .isEqualTo(outcome.equals("failed"));
    assertHas(admin.get("/audit/verify").ok(), "{'intact':true}");
  }

  @ParameterizedTest
  @CsvSource({"orders-2, succeeded", "orders-1, running"})
  void aSwitchoverSucceedsExactlyWhenItsUnitIsThePrimary(String primary, String outcome) {
    JsonNode change =
        operator
            .post(
                ORDERS + "/operations",
                json("{'operation':'switchover','parameters':{'to':'orders-2'}}"))
            .ok();
    String topology = "shop/postgresreplications/orders";

    patch("shop/units/orders-0/status", "{'status':{'observedGeneration':0}}");
    patch(
        topology + "/status",
        "{'status':{'source':'%s','observedGeneration':%s}}"
            .formatted(primary, stored(topology).at("/metadata/generation")));

    eventually(() -> {
      assertHas(
          operator.get(ORDERS + "/rollout?primary=orders-2").ok(),
          "{'done':%s}".formatted(outcome.equals("succeeded")));
      assertHas(
          operator.get("/me/changes/" + change.path("id")).ok(),
          "{'state':'%s'}".formatted(outcome));
    });
  }

  @Test
  void aChangeThatWaitsForTheMaintenanceWindowSucceedsOnlyInIt() {
    JsonNode change =
        owner
            .post(
                ORDERS + "/operations",
                json("{'operation':'resize','parameters':{'memory':'2Gi'}}"))
            .ok();

    patch(
        "shop/unitsets/orders/status",
        """
        {'status':{'observedGeneration':%s,'conditions':[
          {'type':'Ready','status':'True','reason':'Ready','message':'','lastTransitionTime':'2027-01-01T00:00:00Z'},
          {'type':'Progressing','status':'False','reason':'Deferred','message':'orders-0 waits for Sunday','lastTransitionTime':'2027-01-01T00:00:00Z'}]}}
        """
            .formatted(stored("shop/unitsets/orders").at("/metadata/generation")));

    eventually(() ->
        assertHas(owner.get("/me/changes/" + change.path("id")).ok(), "{'state':'deferred'}"));
    assertHas(entryOf(change), "{'outcome':'deferred'}");

    patch(
        "shop/unitsets/orders/status",
        """
        {'status':{'conditions':[
          {'type':'Ready','status':'True','reason':'Ready','message':'','lastTransitionTime':'2027-01-01T00:00:00Z'},
          {'type':'Progressing','status':'False','reason':'Settled','message':'','lastTransitionTime':'2027-01-03T00:00:00Z'}]}}
        """);

    eventually(() -> assertHas(entryOf(change), "{'outcome':'succeeded'}"));
  }

  @Test
  void aRefusalAdvisesNoCommandOrOption() {
    patch("shop/unitsets/orders", "{'spec':{'deletionProtection':true}}");
    patch("shop/unitsets/reports", "{'spec':{'backup':{'store':'s3'}}}");
    String redis = SHOP + "/unitsets/sessions";
    HubTestClient.Answer deletion = owner.delete(ORDERS + "?dryRun=true");

    assertHas(deletion.json().path("remedy"), "{'operation':'deletion-protection'}");
    Map.of(
            "has deletion protection",
            deletion,
            "has no restore points",
            owner.post(redis + "/restore-points", json("{'name':'before'}")),
            "has no finished backup",
            owner.post(SHOP + "/unitsets/reports/restore-points", json("{'name':'before'}")),
            "can't recover a table",
            owner.post(redis + "/recoveries", json("{'database':'a','until':'2020-01-01T00:00Z'}")))
        .forEach((cause, refusal) ->
            assertThat(refusal.json().path("detail").asText())
                .contains(cause)
                .doesNotContain("upm ", "kubectl", "--"));
  }

  @Test
  void aUserThatIsNotDroppedIsSaidToKeepItsLogin() {
    String reader = ORDERS + "/database-users/orders-reader";
    patch("shop/databaseusers/orders-reader", "{'spec':{'deletionPolicy':'Delete'}}");

    JsonNode kept = developer.delete(reader + "?drop=false&dryRun=true").ok();

    assertThat(kept.path("summary").asText()).startsWith("Stop managing");
    assertThat(kept.path("warnings").toString()).contains("can still sign in");
    assertThat(developer.delete(reader + "?dryRun=true").ok().path("summary").asText())
        .startsWith("Drop the user");
  }

  @Test
  void cancellingADropIsSaidToHaveADeadline() {
    String reader = ORDERS + "/database-users/orders-reader";
    developer.delete(reader + "?drop=true&confirm=reader").ok();

    assertThat(
            developer.delete(reader + "?drop=false&dryRun=true").ok().path("warnings").toString())
        .contains("also while this change waits for an approval");
  }

  @Test
  void aUserThatWasNeverAppliedIsNotSaidToHaveALogin() {
    developer.post(ORDERS + "/database-users", json("{'name':'new'}")).ok();
    String deletion = ORDERS + "/database-users/orders-new?dryRun=true&drop=";

    for (String drop : new String[] {"false", "true"}) {
      assertThat(developer.delete(deletion + drop).ok().toString())
          .contains("UPM has never applied the user new")
          .doesNotContain("can still sign in", "lose their access");
    }
  }

  @Test
  void aDatabaseIsDeletedOnlyOnceItsOwnerIs() {
    String shop = ORDERS + "/databases/orders-shop?drop=false";
    String ownerObject = "shop/databaseusers/orders-shop-owner";
    patch(ownerObject, "{'metadata':{'finalizers':['example.com/hold']}}");
    String uid = stored("shop/databases/orders-shop").at("/metadata/uid").asText();
    assertThat(stored(ownerObject).at("/metadata/ownerReferences/0/uid").asText()).isEqualTo(uid);

    JsonNode change = developer.delete(shop).ok();

    assertThat(change.path("warnings").toString())
        .contains("its owner shop, who can still sign in", "orders-shop-owner-connection");
    String result = "/me/changes/" + change.path("id");
    await()
        .during(Duration.ofSeconds(3))
        .untilAsserted(() -> assertHas(developer.get(result).ok(), "{'state':'running'}"));
    patch(ownerObject, "{'metadata':{'finalizers':null}}");
    server.delete(pathOf(ownerObject));
    eventually(() -> assertHas(developer.get(result).ok(), "{'state':'succeeded'}"));
  }

  @Test
  void aUserThatIsBeingDroppedCanOnlyBeKept() {
    String reader = ORDERS + "/database-users/orders-reader";
    developer.delete(reader + "?drop=true&confirm=reader").ok();

    developer.post(reader + "/password", "{}").problem(Reason.CONFLICT);
    developer.delete(reader + "?drop=true&confirm=reader").problem(Reason.CONFLICT);
    developer.delete(reader + "?drop=false").ok();
  }

  @Test
  void aCancelledDropHasNotSucceeded() {
    String reader = ORDERS + "/database-users/orders-reader";
    String object = "shop/databaseusers/orders-reader";
    String uid = stored(object).at("/metadata/uid").asText();
    JsonNode drop = developer.delete(reader + "?drop=true&confirm=reader").ok();
    JsonNode cancel = developer.delete(reader + "?drop=false").ok();

    server.apply(
        "/api/v1/namespaces/shop/events/cancelled",
        json(
            "{'apiVersion':'v1','kind':'Event','metadata':{'name':'cancelled'},'reason':'NotDropped','message':'Its drop was cancelled.','involvedObject':{'namespace':'shop','uid':'%s'}}"
                .formatted(uid)));
    patch(object, "{'metadata':{'finalizers':null}}");

    eventually(() ->
        assertHas(
            developer.get("/me/changes/" + drop.path("id")).ok(),
            "{'state':'failed','message':'DatabaseUser orders-reader was not dropped: Its drop was cancelled.'}"));
    eventually(() ->
        assertHas(developer.get("/me/changes/" + cancel.path("id")).ok(), "{'state':'succeeded'}"));
  }

  @Test
  void anUnavailableOperationNamesNoCommand() {
    patch("shop/unitsets/orders", "{'spec':{'pause':true}}");

    assertThat(
            one(owner.get(ORDERS + "/operations").ok().path("offers"), "id", "hibernate")
                .toString())
        .contains("is paused")
        .doesNotContain("upm resume");
  }

  @Test
  void aRefusalNamesTheOperationThatRemovesItsCause() {
    HubTestClient.Answer refusal = owner.post(SHOP + "/unitsets/archive/backups", "{}");

    assertThat(refusal.problem(Reason.CONFLICT)).doesNotContain("upm ");
    assertHas(refusal.json().path("remedy"), "{'operation':'start','parameters':{}}");
    assertThat(refusal.json().at("/remedy/cause").asText())
        .contains("hibernated")
        .doesNotContain("upm ");
  }

  @Test
  void aHibernatedSetIsNotAdvisedToStart() {
    patch(
        "shop/unitsets/archive/status",
        "{'status':{'observedGeneration':%s}}"
            .formatted(stored("shop/unitsets/archive").at("/metadata/generation")));

    assertThat(owner.get(SHOP + "/unitsets/archive/rollout").ok().path("message").asText())
        .startsWith("archive is hibernated.")
        .doesNotContain("upm start");
  }

  private JsonNode entryOf(JsonNode change) {
    return one(
        admin.get("/audit?filter=" + change.path("id")).ok().path("items"),
        "sequence",
        change.path("id").asText());
  }
}
