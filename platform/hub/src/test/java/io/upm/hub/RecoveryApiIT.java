package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the search for accidents and their recovery, on the recorded cluster. The tests play the
 * runtime.
 */
class RecoveryApiIT extends WithFreshRecording {
  RecoveryApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(folder);
  }

  @Nested
  class Recoveries extends WithTickets {
    private static final String ACCIDENTS = ORDERS_SET + "/accidents";
    private static final String RECOVERIES = ORDERS_SET + "/recoveries";
    private static final String SEARCH = "shop/grpccalls/orders-1-accidents-b7w2c";

    Recoveries() {
      super(shared);
    }

    @Test
    void anApprovedTicketRecoversTheRequestedAccidentAfterItsSearchHasExpired() {
      protectShop();
      saveRule("restores", "{'approvals':1,'actions':['unitset.restore']}");
      JsonNode accident = accident("870");
      var request =
          Map.of("database", "shop", "table", accident.path("qualifiedTable"), "before", accident);
      operator.post(RECOVERIES, request).problem(Reason.FORBIDDEN);
      long number = ticketOf(owner.post(RECOVERIES, request));
      awaitState(number, "awaitingApproval");
      assertThat(ticket(number).at("/approval/requirements/0/rule").asText()).isEqualTo("restores");
      assertThat(viewer.get(RECOVERIES).items()).hasSize(4);

      server.delete(pathOf(SEARCH)).orThrow();
      server.delete(pathOf("shop/backups/orders-before-migration")).orThrow();
      decide(admin, number, "approve").ok();

      eventually(() -> assertThat(viewer.get(RECOVERIES).items()).hasSize(5));
      JsonNode started = one(viewer.get(RECOVERIES).ok().path("items"), "until", "xid:870");
      assertThat(started.path("table").asText()).isEqualTo("public.\"<b>${cart}\"");
      eventually(() ->
          assertHas(
              admin.get("/audit?filter=action:unitset.restore").items().getFirst(),
              "{'user':'olivia','object':'orders','via':'ticket:%d'}".formatted(number)));
      patch(
          "shop/recoveries/%s/status".formatted(started.path("name").asText()),
          "{'status':{'phase':'Failed','since':'2027-01-01T00:00:00Z','message':'Failed.','failure':'The volume is full.'}}");
      awaitState(number, "failed");
      assertThat(ticket(number).toString()).contains("The volume is full.");
    }

    @Test
    void aTicketDoesNotRepeatARecoveryThatAColleagueHasRunMeanwhile() {
      saveRule("restores", "{'approvals':1,'actions':['unitset.restore']}");
      String time = accident("912").path("time").asText();
      var request = Map.of("database", "shop", "until", time);
      long first = ticketOf(owner.post(RECOVERIES, request));
      long second = ticketOf(owner.post(RECOVERIES, request));
      awaitState(second, "awaitingApproval");
      decide(admin, first, "approve").ok();
      eventually(() -> assertThat(viewer.get(RECOVERIES).items()).hasSize(5));
      String name =
          one(viewer.get(RECOVERIES).ok().path("items"), "until", time).path("name").asText();
      patch(
          "shop/recoveries/%s/status".formatted(name),
          "{'status':%s}".formatted(stored("shop/recoveries/orders-done").path("status")));
      awaitState(first, "done");

      decide(admin, second, "approve").ok();

      eventually(
          () -> assertThat(ticket(second).toString()).contains("It would repeat Recovery " + name));
      awaitState(second, "awaitingApproval");
      assertThat(viewer.get(RECOVERIES).items()).hasSize(5);
    }

    @Test
    void aProtectedProjectAdmitsAPlainSearchAndNothingElse() {
      protectShop();
      assertHas(operator.post(ACCIDENTS + "/search", "{}").ok(), "{'searching':true}");
      assertUnchanged(() -> operator.post(ACCIDENTS + "/search", "{}").ok());
      assertHas(
          operator.post(ACCIDENTS + "/search", Map.of("table", "items")).ok(),
          "{'searching':true,'items':[],'searched':null}");
      assertThat(viewer.get(ACCIDENTS).items()).hasSize(9);

      for (String spec :
          List.of(
              "'recovery-load'",
              "'list-accidents','parameters':{'endpoint':'other'}",
              "'list-accidents','secretRef':{'name':'other'}")) {
        assertNeedsTicket(
            "upm:olivia",
            "grpccalls",
            json(
                "{'apiVersion':'upm.syntropycloud.io/v1alpha1','kind':'GrpcCall','metadata':{'generateName':'orders-1-accidents-'},'spec':{'type':'postgresql','targetUnit':'orders-1','action':%s}}"
                    .formatted(spec)));
      }
      ObjectNode recovery = stored("shop/recoveries/orders-done").deepCopy();
      recovery.putObject("metadata").put("name", "raw");
      assertNeedsTicket("upm:olivia", "recoveries", recovery.toString());
      assertNeedsTicket("carol", "recoveries", recovery.toString());
      assertThat(
              owner
                  .post(ORDERS_SET + "/operations", Map.of("operation", "action:recovery-load"))
                  .invalidField())
          .isEqualTo("operation");
    }

    @Test
    void aFailedSearchIsNotAnEmptyResult() {
      patch(
          SEARCH + "/status",
          "{'status':{'phase':'Failed','result':'Failed','message':'the bucket is unreachable'}}");

      assertHas(operator.get(ACCIDENTS).ok(), "{'searched':null,'searching':false}");
      assertThat(operator.get(ACCIDENTS).ok().path("problem").asText())
          .contains("the bucket is unreachable");
    }

    @Test
    void recoversADatabaseToATimeAndCancelsThat() {
      String time = accident("912").path("time").asText();
      JsonNode recovery =
          created("recoveries", owner.post(RECOVERIES, Map.of("database", "shop", "until", time)));
      assertHas(
          recovery,
          "{'spec':{'table':null,'until':'%s','backup':'orders-before-migration'}}"
              .formatted(time));

      String name = recovery.at("/metadata/name").asText();
      owner.delete(SHOP_PROJECT + "/unitsets/reports/recoveries/" + name).problem(Reason.NOT_FOUND);
      assertThat(owner.delete(RECOVERIES + "/" + name).text())
          .contains("Cancel the recovery of database shop");
      assertThat(exists("shop/recoveries/" + name)).isFalse();
    }

    @Test
    void recoversAListedGroupWithOneRecovery() {
      JsonNode list = viewer.get(ACCIDENTS).ok();
      JsonNode group = list.at("/groups/3");
      JsonNode first = list.path("items").get(group.at("/statements/0").asInt());
      assertHas(first, "{'kind':'UPDATE','rows':12500}");

      var request =
          Map.of(
              "database", group.path("database"),
              "schemas", group.path("schemas"),
              "tables", group.path("tables"),
              "skipMissing", true,
              "before", first);

      assertHas(
          created("recoveries", owner.post(RECOVERIES, request)),
          "{'spec':{'schemas':['crm'],'tables':['public.prices','public.users'],'skipMissing':true,'until':'xid:840'}}");
    }

    @Test
    void createsARestorePointWithAValidName() {
      String points = ORDERS_SET + "/restore-points";
      assertThat(operator.post(points, Map.of("name", "42")).invalidField()).isEqualTo("name");
      assertHas(
          created("grpccalls", operator.post(points, Map.of("name", "before-v43"))),
          "{'spec':{'action':'create-restore-point','parameters':{'name':'before-v43'}}}");
    }

    @Test
    void anInspectedRecoveryIsMovedAndThenLoadedWithAnApproval() {
      String inspected = RECOVERIES + "/orders-inspected";
      String shown = stored("shop/recoveries/orders-inspected").at("/spec/until").asText();
      assertHas(
          one(viewer.get(RECOVERIES).ok().path("items"), "name", "orders-inspected"),
          "{'inspection':{'until':'%s','temporarySet':'recovery-1'}}".formatted(shown));
      assertUnchanged(() -> {
        assertThat(owner.patch(inspected, Map.of("until", "2020-01-01T00:00:00Z")).invalidField())
            .isEqualTo("until");
        owner.patch(inspected, Map.of("load", true, "inspected", "xid:1")).problem(Reason.CONFLICT);
        owner.patch(RECOVERIES + "/orders-running", Map.of("load", true)).problem(Reason.CONFLICT);
        assertThat(owner.patch(inspected, "{}").invalidField()).isEqualTo("until");
      });
      assertThat(owner.patch(inspected, Map.of("before", accident("912"))).text())
          .contains("just before DROP TABLE");
      assertHas(stored("shop/recoveries/orders-inspected"), "{'spec':{'until':'xid:912'}}");
      String status = "shop/recoveries/orders-inspected/status";
      patch(status, "{'status':{'inspection':{'until':'xid:912','observedGeneration':2}}}");

      protectShop();
      saveRule("restores", "{'approvals':1,'actions':['unitset.restore']}");
      long number = ticketOf(owner.patch(inspected, Map.of("load", true)));
      awaitState(number, "awaitingApproval");
      decide(admin, number, "approve").ok();

      eventually(() ->
          assertHas(
              stored("shop/recoveries/orders-inspected"),
              "{'spec':{'until':'xid:912','inspect':false}}"));
      patch(status, "{'status':{'inspection':{'observedGeneration':3,'refusal':'No space.'}}}");
      awaitState(number, "failed");
      assertThat(ticket(number).toString()).contains("No space.");
    }

    @Test
    void refusesAnUnclearRequest() {
      JsonNode accident = accident("912");
      assertUnchanged(() ->
          Map.<Object, String>of(
                  Map.of("database", "shop"), "until",
                  Map.of("database", "shop", "until", "latest"), "until",
                  Map.of("database", "shop", "until", "2001-01-01T00:00:00Z"), "until",
                  Map.of("database", "shop", "table", " ", "before", accident), "table",
                  Map.of("database", "shop", "tables", List.of(), "before", accident), "tables",
                  Map.of("database", "shop", "schemas", List.of("crm", ""), "before", accident),
                      "schemas",
                  Map.of("database", "shop", "until", "latest", "before", accident), "before",
                  Map.of("database", "shop", "before", Map.of("transaction", "912")), "before.time")
              .forEach((request, field) ->
                  assertThat(owner.post(RECOVERIES, request).invalidField()).isEqualTo(field)));
    }

    @Test
    void hidesTheValuesInNotesFromAViewer() {
      assertThat(owner.get(RECOVERIES).text()).contains("tea");
      assertThat(viewer.get(RECOVERIES).text()).contains("A foreign key").doesNotContain("tea");
    }

    @Test
    void aRestoreStopsBeforeAnAccident() {
      JsonNode accident = accident("801");

      JsonNode preview =
          owner
              .post(
                  SHOP_PROJECT + "/restores?dryRun=true",
                  Map.of("name", "copy", "from", "orders", "before", accident))
              .ok();
      assertThat(preview.path("manifest").asText())
          .contains("xid:801", "orders-backup-202612290215");
      assertThat(preview.path("command").asText()).contains("--before 801");
    }

    private JsonNode accident(String transaction) {
      return one(viewer.get(ACCIDENTS).ok().path("items"), "transaction", transaction);
    }

    private void assertNeedsTicket(String user, String plural, String manifest) {
      var headers =
          List.of(
              "Content-Type",
              "application/json",
              "Impersonate-User",
              user,
              "Impersonate-Group",
              "upm:administrators");
      assertThat(server.send("POST", pathOf("shop/" + plural), manifest, headers).body().toString())
          .contains("needs an approved ticket");
    }
  }
}
