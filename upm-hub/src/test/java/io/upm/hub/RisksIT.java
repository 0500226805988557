package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests what follows from a change's risks, and what a role may see, on the recorded cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RisksIT extends WithTickets {
  RisksIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(RecordedHub.start(RecordedCluster.open(), folder));
  }

  @AfterAll
  void stop() throws IOException {
    try (cluster) {
      hub.close();
    }
  }

  @Test
  void aRuleMatchesAnEffectWhicheverRouteCausesIt() {
    saveRule("risky", "{'approvals':1,'risks':['Interrupts clients','reduces-recovery']}");
    for (String operation : List.of("stop", "hibernate", "restart", "switchover")) {
      assertNeedsApproval(
          owner.post(ORDERS_SET + "/operations?dryRun=true", Map.of("operation", operation)),
          "interruptsClients");
    }
    assertNeedsApproval(
        owner.put(
            ORDERS_SET + "/backup-schedules?dryRun=true", json("{'store':'s3','keepFor':'1h'}")),
        "after 1h instead of");
    assertNeedsApproval(
        owner.patch(ORDERS_SET + "?dryRun=true", json("{'spec':{'backup':{'keepFor':'1 H'}}}")),
        "after 1h instead of");

    assertThat(owner.post(ORDERS_SET + "/backups?dryRun=true", "{}").ok().has("approval"))
        .isFalse();
    assertThat(
            admin
                .put("/approval-rules/typo", json("{'approvals':1,'risks':['outage']}"))
                .invalidField())
        .isEqualTo("risks");
  }

  private static void assertNeedsApproval(HubTestClient.Answer preview, String risk) {
    assertThat(preview.ok().path("risks").toString()).contains(risk);
    assertThat(preview.ok().has("approval")).as(preview.text()).isTrue();
  }

  @Test
  void aNewlyProtectedProjectRefusesIrreversibleEmergencies() {
    String deletion = ORDERS_SET + "?deleteVolumes=true&confirm=orders&emergency=true&reason=x";
    protectShop();

    assertProblem(
        owner.delete(deletion.replace("deleteVolumes=true&", "")),
        ApiProblem.Reason.FORBIDDEN,
        "allows no emergency");
    assertProblem(owner.delete(deletion), ApiProblem.Reason.FORBIDDEN, "allows no emergency");
    assertProblem(
        owner.delete(ORDERS_SET + "/backup-schedules?emergency=true&reason=x"),
        ApiProblem.Reason.FORBIDDEN,
        "allows no emergency");
    assertHas(
        owner.post(ORDERS_SET + "/operations?dryRun=true", Map.of("operation", "restart")).ok(),
        "{'approval':{'emergencyAllowed':true}}");

    decide(
            owner,
            ticketOf(admin.patch(SHOP_PROJECT, json("{'limitEmergencies':false}"))),
            "approve")
        .ok();
    eventually(() ->
        assertHas(
            owner.delete(deletion + "&dryRun=true").ok(),
            "{'approval':{'emergencyAllowed':true}}"));
  }

  @Test
  void aTicketReplacesAStoresKeysAndNeverShowsThem() {
    String key = "the-new-store-key";
    String encoded = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    protectShop();

    long number =
        ticketOf(
            owner.put(
                SHOP_PROJECT + "/backup-stores/s3/keys",
                Map.of("accessKey", "new", "secretKey", key)));
    decide(admin, number, "approve").ok();
    awaitState(number, "done");

    assertThat(
            stored(
                    "shop/secrets/"
                        + stored("shop/backupstores/s3").at("/spec/secretRef/name").asText())
                .at("/data/secretKey")
                .asText())
        .isEqualTo(encoded);
    assertThat(ticket(number) + admin.get("/runs/" + number).text() + admin.get("/audit").text())
        .doesNotContain(key, encoded, RecordedCluster.SECRET);
  }

  @Test
  void aViewerReadsTheActivityWithoutLiteralsOrATicket() {
    String activity = ORDERS_SET + "/units/orders-0/activity";
    protectShop();

    assertUnchanged(() -> {
      assertThat(viewer.get(activity).ok().toString())
          .contains("SET name = ?")
          .doesNotContain("tea'");
      assertThat(operator.get(activity).ok().toString()).contains("tea'");
      assertHas(
          named(viewer.get(ORDERS_SET + "/parameters"), "archive_timeout"), "{'effective':'1min'}");
    });
  }
}
