package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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

  @Test
  void aShorterRetentionNamesTheBackupsThatExpire() {
    List<String> backups = owner.get(ORDERS_SET + "/backups").each("name");
    for (int index = 0; index < 2; index++) {
      String backup = "shop/backups/" + backups.get(index);
      patch(
          backup,
          "{'metadata':{'labels':{'%s':'%s'}}}"
              .formatted(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule("orders")));
      patch(
          backup + "/status",
          "{'status':{'trial':null,'completionTime':'202%d-01-01T00:00:00Z'}}".formatted(index));
    }
    assertThat(
            owner
                .patch(ORDERS_SET + "?dryRun=true", json("{'spec':{'backup':{'keepFor':'1h'}}}"))
                .ok()
                .path("risks")
                .toString())
        .contains("them: " + backups.getFirst() + ".");
  }

  @Test
  void aSafeguardKeepsItsOtherFieldsAndCanBeRemoved() {
    JsonNode before = stored("shop/unitsets/orders").path("spec");
    assertThat(operate("maintenance-window", "'duration':'4h'").invalidField())
        .isEqualTo("parameters.schedule");
    operate("maintenance-window", "'schedule':'0 2 * * SUN','duration':'4h'").ok();
    operate("maintenance-window", "'duration':'90m'").ok();
    assertThat(operate("storage-policy", "'growUpTo':'500Mi'").invalidField())
        .isEqualTo("parameters.growUpTo");
    operate("storage-policy", "'growUpTo':'500 GiB'").ok();
    operate("deletion-protection", "'deletionProtection':true").ok();
    assertHas(
        stored("shop/unitsets/orders").path("spec"),
        "{'maintenanceWindow':{'schedule':'0 2 * * SUN','duration':'90m'},'storagePolicy':{'growUpTo':'500Gi'},'deletionProtection':true}");

    operate("maintenance-window", "'turnOff':true").ok();
    operate("storage-policy", "'turnOff':true").ok();
    operate("deletion-protection", "'deletionProtection':false").ok();
    assertThat(stored("shop/unitsets/orders").path("spec")).isEqualTo(before);
  }

  @Test
  void anUpgradeFollowsTheTraitsOfItsEngine() {
    Supplier<String> plan =
        () ->
            owner
                .post(
                    "/tickets?dryRun=true",
                    json(
                        "{'workflow':'upgrade-engine','parameters':{'cluster':'local','project':'shop','name':'orders','version':'17.11'}}"))
                .ok()
                .toString();
    assertThat(plan.get()).contains("step verified-backup:").doesNotContain("step backup:");
    String traits = "{'spec':{'traits':%s}}";
    patch(
        "engines/postgresql-0.2.0",
        traits.formatted(
            "{'databaseTerm':'database','verifiableBackups':[],'series':{'17':{'since':'17','targets':[{'series':'18','instead':'a preparation'}]}}}"));
    try {
      eventually(() ->
          assertThat(plan.get()).contains("step backup:").doesNotContain("step verified-backup:"));
      assertHas(
          one(owner.get(ORDERS_SET + "/operations").ok().path("offers"), "id", "upgrade")
              .at("/schema/properties/version/x-targets/0"),
          "{'series':'18','instead':'a preparation'}");
    } finally {
      patch("engines/postgresql-0.2.0", traits.formatted("null"));
    }
  }

  private HubTestClient.Answer operate(String operation, String parameters) {
    return owner.post(
        ORDERS_SET + "/operations",
        json("{'operation':'%s','parameters':{%s}}".formatted(operation, parameters)));
  }
}
