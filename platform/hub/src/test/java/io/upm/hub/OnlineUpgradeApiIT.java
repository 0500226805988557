package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.hub.HubTestClient.Answer;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rehearsals and online upgrades on the recorded cluster. The tests play the runtime. */
class OnlineUpgradeApiIT extends WithFreshRecording {
  OnlineUpgradeApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(folder);
  }

  @Nested
  class Upgrades extends WithTickets {
    private static final String UPGRADE = "shop/upgrades/orders";
    private static final String REHEARSAL = UPGRADE + "-rehearsal";
    private static final String COPY_SET = ORDERS_SET + "-next";
    private static final String TO_18 = "{'version':'18.6'}";
    private static final String FOLLOWS =
        "'phase':'Following','replication':{'state':'Following','lagMillis':40}";

    Upgrades() {
      super(shared);
    }

    /** The recorded Engine is older than the capability. */
    @BeforeEach
    void offerOnlineUpgrades() {
      patch(
          "engines/postgresql-0.2.0",
          "{'spec':{'traits':{'capabilities':{'':['backups','onlineUpgrade']}}}}");
      eventually(() -> assertThat(each(offers(ORDERS_SET), "id")).contains("start-upgrade"));
    }

    @Test
    void offersWhatTheEngineAndTheSetAllow() {
      assertThat(each(offers(SHOP_PROJECT + "/unitsets/billing"), "id"))
          .contains("rehearse-upgrade")
          .doesNotContain("start-upgrade", "cut-over");
      assertThat(viewer.get(ORDERS_SET + "/upgrades").ok()).isEmpty();
      for (String version : List.of("17.11", "16.1", "new")) {
        assertThat(run("start-upgrade", "{'version':'%s'}".formatted(version)).invalidField())
            .isEqualTo("parameters.version");
      }
      operator
          .post(ORDERS_SET + "/operations", request("start-upgrade", TO_18))
          .problem(Reason.FORBIDDEN);

      patch("shop/unitsets/orders", "{'spec':{'image':'own:17.10'}}");
      assertThat(run("start-upgrade", TO_18).invalidField()).isEqualTo("parameters.image");
      patch("shop/unitsets/orders", "{'spec':{'backup':null}}");
      assertProblem(run("rehearse-upgrade", TO_18), Reason.CONFLICT, "has no spec.backup");
    }

    @Test
    void goesThroughAllStepsAndReportsTheirOutcomes() {
      Answer start = run("start-upgrade", "{'version':'18.6','preparation':{'trustOwners':true}}");
      assertHas(
          created("upgrades", start),
          "{'spec':{'unitSet':'orders','stage':'Prepare','parameters':{'trustOwners':'true'}}}");
      assertHas(online(), "{'phase':'Checking','nextSteps':['cancel-upgrade']}");
      assertProblem(run("start-upgrade", TO_18), Reason.CONFLICT, "Cancel it first");

      report("'phase':'Checking','requiredParameters':{'wal_level':'logical'}");
      assertThat(awaitOutcome(start, "succeeded")).contains("apply its required parameters");
      assertProblem(run("cut-over"), Reason.CONFLICT, "can't move yet");
      run("apply-upgrade-parameters").ok();
      assertHas(stored("shop/unitsets/orders"), "{'spec':{'parameters':{'wal_level':'logical'}}}");

      addCopy();
      reportReached(FOLLOWS + ",'requiredParameters':null");
      assertHas(
          online(),
          "{'original':{'version':'17.10','writer':true},'copy':{'version':'18.6','writer':false,'row':{'name':'orders-next'}},"
              + "'replication':{'lagMillis':40},'reversible':true,'nextSteps':['cut-over','cancel-upgrade']}");
      assertProblem(run("finish-upgrade"), Reason.CONFLICT, "not a next step");

      Answer cutover = run("cut-over");
      assertThat(each(cutover.ok().path("risks"), "kind")).contains("interruptsClients");
      reportReached(FOLLOWS + ",'writer':'orders-next'");
      awaitOutcome(cutover, "succeeded");
      assertHas(
          online(),
          "{'stage':'Cutover','copy':{'writer':true},'nextSteps':['finish-upgrade','roll-back','cancel-upgrade']}");

      String moved = "{'metadata':{'annotations':{'upm.io/writes-moved-to':%s}}}";
      patch("shop/unitsets/orders", moved.formatted("'orders-next'"));
      eventually(() -> assertHas(viewer.get(ORDERS_SET).ok(), "{'writesMovedTo':'orders-next'}"));
      assertHas(
          owner.delete(ORDERS_SET + "?dryRun=true").json(),
          "{'remedy':{'operation':'finish-upgrade'}}");
      assertProblem(
          owner.post(SHOP_PROJECT + "/clones?dryRun=true", Map.of("name", "dev", "from", "orders")),
          Reason.CONFLICT,
          "Clone orders-next instead");
      patch("shop/unitsets/orders", moved.formatted("null"));
      assertThat(run("finish-upgrade").ok().path("warnings").toString())
          .contains("can still roll back")
          .doesNotContain("ends the way back");
      run("postpone-finish").ok();
      assertHas(online(), "{'stage':'Cutover'}");
      Answer finish = run("finish-upgrade");
      assertProblem(run("set-upgraded-version"), Reason.CONFLICT, "not a next step");
      report("'phase':'AwaitingVersion','writer':'orders-next'");
      assertThat(awaitOutcome(finish, "succeeded")).contains("set the version");
      run("set-upgraded-version").ok();
      assertHas(stored("shop/unitsets/orders"), "{'spec':{'version':'18.6'}}");
      assertHas(online(), "{'nextSteps':[]}");
      run("cancel-upgrade").problem(Reason.CONFLICT);
    }

    @Test
    void aFailedCutoverIsReportedAndCanBeRepeated() {
      run("start-upgrade", TO_18).ok();
      reportReached(FOLLOWS);
      Answer cutover = run("cut-over");

      report(
          "'refusal':{'message':'The apply has failed: key (email)=(ada)','time':'2027-01-01T00:00:00Z','generation':2}");

      assertThat(awaitOutcome(cutover, "failed")).contains("ada");
      assertThat(online().path("problem").asText()).contains("ada");
      assertThat(viewer.get(ORDERS_SET + "/upgrades").text()).doesNotContain("(ada)");
      assertHas(online(), "{'nextSteps':['cut-over','cancel-upgrade']}");
      run("cut-over").ok();
      assertHas(stored(UPGRADE), "{'spec':{'stage':'Cutover','attempt':2}}");
      awaitOutcome(run("cancel-upgrade"), "succeeded");
      assertThat(exists(UPGRADE)).isFalse();
    }

    @Test
    void aRehearsalReplacesTheOneThatHasEnded() {
      Answer first = run("rehearse-upgrade", TO_18);
      endRehearsal();
      assertThat(awaitOutcome(first, "failed")).contains("An extension is missing");

      Answer second = run("rehearse-upgrade", "{'version':'18.6','keep':true}");
      assertHas(created("upgrades", second), "{'spec':{'keep':true},'status':null}");
      assertProblem(run("rehearse-upgrade", TO_18), Reason.CONFLICT, "Cancel it first");
      endRehearsal();

      protectShop();
      long number = approve(run("rehearse-upgrade", "{'version':'18.7'}"));
      eventually(() ->
          assertHas(viewer.get(ORDERS_SET + "/upgrades").ok(), "{'rehearsal':{'version':'18.7'}}"));
      writeStatus(REHEARSAL, "'phase':'Rehearsed'", "True");
      awaitState(number, "done");
      awaitState(approve(run("cancel-rehearsal")), "done");
      assertThat(exists(REHEARSAL)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          "'actions':['operation.upgrade']",
          "'replacesPods':true",
          "'risks':['interruptsClients']"
        })
    void aRuleForAnUpgradeCoversEachStep(String condition) {
      saveRule("upgrades", "{'approvals':1,%s}".formatted(condition));
      assertNeedsApproval("upgrade", "{'version':'17.11'}");
      assertNeedsApproval("rehearse-upgrade", TO_18);
      assertNeedsApproval("start-upgrade", TO_18);

      addUpgrade("orders-rehearsal", "Rehearse");
      addUpgrade("orders", "Prepare");
      report(FOLLOWS + ",'requiredParameters':{'wal_level':'logical'}");
      List.of("cancel-rehearsal", "apply-upgrade-parameters", "cut-over", "cancel-upgrade")
          .forEach(step -> assertNeedsApproval(step, "{}"));

      addUpgrade("orders", "Cutover");
      report("'writer':'orders-next'");
      List.of("finish-upgrade", "roll-back").forEach(step -> assertNeedsApproval(step, "{}"));

      addUpgrade("orders", "Finish");
      report("'phase':'AwaitingVersion','writer':'orders-next'");
      List.of("postpone-finish", "set-upgraded-version")
          .forEach(step -> assertNeedsApproval(step, "{}"));
    }

    @Test
    void inAProtectedProjectOnlyATicketMovesTheWrites() {
      addUpgrade("orders", "Prepare");
      reportReached(FOLLOWS);
      protectShop();
      String cutover = json("{'spec':{'stage':'Cutover'}}");
      assertThat(server.send("PATCH", pathOf(UPGRADE), cutover, headersOf("upm:olivia")).body())
          .asString()
          .contains("Project shop is protected");

      Answer request = run("cut-over");
      awaitState(ticketOf(request), "awaitingApproval");
      assertHas(online(), "{'stage':'Prepare'}");
      long number = approve(request);
      eventually(() -> assertHas(online(), "{'stage':'Cutover'}"));
      reportReached("'writer':'orders-next'");

      awaitState(number, "done");
    }

    @Test
    void noTicketHoldsUpTheStepThatItWaitsFor() {
      protectShop();
      long start = approve(run("start-upgrade", TO_18));
      eventually(() -> assertThat(exists(UPGRADE)).isTrue());
      report("'phase':'Checking','requiredParameters':{'wal_level':'logical'}");
      awaitState(start, "done");

      reportReached(FOLLOWS + ",'requiredParameters':null");
      long cutover = approve(run("cut-over"));
      eventually(() -> assertHas(online(), "{'stage':'Cutover'}"));
      report("'refusal':{'message':'It lags.','time':'2027-01-01T00:00:00Z','generation':2}");
      awaitState(cutover, "failed");

      long second = approve(run("cut-over"));
      eventually(() -> assertHas(stored(UPGRADE), "{'spec':{'attempt':2}}"));
      reportReached("'refusal':null");
      awaitState(second, "done");
    }

    @Test
    void theCopyIsNoOrdinaryDatabaseWhileItsUpgradeRuns() {
      addUpgrade("orders", "Prepare");
      addCopy();

      assertHas(viewer.get(COPY_SET).ok(), "{'copyOf':'orders'}");
      assertHas(one(offers(COPY_SET), "id", "scale"), "{'available':false}");
      assertUnchanged(() ->
          List.of(
                  owner.patch(COPY_SET, json("{'spec':{'units':2}}")),
                  owner.delete(COPY_SET + "?confirm=orders-next"),
                  owner.post(COPY_SET + "/databases", json("{'name':'other'}")),
                  owner.post(COPY_SET + "/operations", request("pause", "{}")),
                  owner.post(COPY_SET + "/operations", request("start-upgrade", TO_18)))
              .forEach(answer ->
                  assertProblem(answer, Reason.CONFLICT, "is the copy in an upgrade of orders")));

      report("'phase':'Failed'");
      assertThat(viewer.get(COPY_SET).ok().has("copyOf")).isFalse();
      owner.patch(COPY_SET, json("{'spec':{'units':2}}")).ok();
    }

    private Answer run(String operation) {
      return run(operation, "{}");
    }

    private Answer run(String operation, String parameters) {
      return owner.post(ORDERS_SET + "/operations?confirm=orders", request(operation, parameters));
    }

    private static String request(String operation, String parameters) {
      return json("{'operation':'%s','parameters':%s}".formatted(operation, parameters));
    }

    private void assertNeedsApproval(String operation, String parameters) {
      JsonNode review =
          owner.post(ORDERS_SET + "/operations?dryRun=true", request(operation, parameters)).ok();
      assertThat(each(review.at("/approval/requirements"), "rule"))
          .as(operation)
          .containsExactly("upgrades");
    }

    private long approve(Answer change) {
      long number = ticketOf(change);
      awaitState(number, "awaitingApproval");
      decide(admin, number, "approve").ok();
      return number;
    }

    /** Returns the outcome's message. */
    private String awaitOutcome(Answer change, String state) {
      String path = "/me/changes/" + change.ok().path("id");
      eventually(() -> assertHas(owner.get(path).ok(), "{'state':'%s'}".formatted(state)));
      return owner.get(path).ok().path("message").asText();
    }

    private JsonNode offers(String set) {
      return owner.get(set + "/operations").ok().path("offers");
    }

    private JsonNode online() {
      return owner.get(ORDERS_SET + "/upgrades").ok().path("online");
    }

    private void addUpgrade(String name, String stage) {
      server.apply(
          pathOf("shop/upgrades/" + name),
          "{apiVersion: %s/v1alpha1, kind: Upgrade, metadata: {name: %s}, spec: {unitSet: orders, version: '18.6', stage: %s}}"
              .formatted(Names.PLATFORM_GROUP, name, stage));
    }

    private void addCopy() {
      server.apply(
          pathOf("shop/unitsets/orders-next"),
          "{apiVersion: %s/v1alpha2, kind: UnitSet, metadata: {name: orders-next, labels: {%s: '%s'}}, spec: {type: postgresql, version: '18.6', units: 3}}"
              .formatted(
                  Names.GROUP, Names.LABEL_UPGRADE, stored(UPGRADE).at("/metadata/uid").asText()));
    }

    private void endRehearsal() {
      writeStatus(REHEARSAL, "'phase':'Failed','message':'An extension is missing.'", "False");
    }

    private void report(String fields) {
      writeStatus(UPGRADE, fields, "False");
    }

    private void reportReached(String fields) {
      writeStatus(UPGRADE, fields, "True");
    }

    /** Of two fields with the same name, the later one counts. */
    private void writeStatus(String upgrade, String fields, String ready) {
      String status =
          """
          {'status':{'since':'%1$s','message':'It runs.','writer':'orders','reversible':true,'fromVersion':'17.10',
           'observedGeneration':%2$s,%3$s,
           'conditions':[{'type':'Ready','status':'%4$s','reason':'Test','message':'','lastTransitionTime':'%1$s'}]}}
          """
              .formatted(
                  "2027-01-01T00:00:00Z",
                  stored(upgrade).at("/metadata/generation"),
                  fields,
                  ready);
      patch(upgrade + "/status", tree(status).toString());
    }
  }
}
