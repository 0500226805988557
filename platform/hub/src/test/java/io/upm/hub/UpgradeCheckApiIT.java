package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.hub.api.ApiProblem.Reason;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the check before an upgrade, on the recorded cluster. The tests play the runtime. */
class UpgradeCheckApiIT extends WithFreshRecording {
  UpgradeCheckApiIT(@TempDir Path folder) throws IOException, InterruptedException {
    super(folder);
  }

  @Nested
  class Checks extends WithTickets {
    private static final String CHECK = ORDERS_SET + "/upgrade-check";
    private static final String ORDERS = "shop/unitsets/orders";

    Checks() {
      super(shared);
    }

    @Test
    void aCheckChangesNoSpecAndItsResultAsksForConsent() {
      patch(ORDERS, "{'spec':{'backup':null}}");
      JsonNode spec = stored(ORDERS).path("spec");
      assertThat(viewer.get(CHECK).ok()).isEmpty();
      operator.post(CHECK, json("{'version':'18.6'}")).problem(Reason.FORBIDDEN);

      owner.post(CHECK, json("{'version':'v18.6'}")).ok();
      assertHas(viewer.get(CHECK).ok(), "{'check':{'version':'18.6','state':'pending'}}");
      String id = annotation(Names.ANNOTATION_CHECK_UPGRADE);
      patch(
          ORDERS + "/status",
          "{'status':{'upgradeCheck':{'request':'%s','version':'18.6','phase':'Passed','irreversible':true,'message':'role app'}}}"
              .formatted(id));

      assertHas(
          owner.get(CHECK).ok(),
          "{'check':{'state':'passed','message':'role app','needsConsent':true}}");
      assertThat(viewer.get(CHECK).ok().toString()).doesNotContain("role app");
      assertThat(stored(ORDERS).path("spec")).isEqualTo(spec);

      owner
          .post(
              ORDERS_SET + "/operations",
              json("{'operation':'upgrade','parameters':{'version':'18.6','withoutBackup':true}}"))
          .ok();
      assertThat(annotation(Names.ANNOTATION_ALLOW_IRREVERSIBLE)).isEqualTo("18.6");
    }

    @Test
    void aCheckRunsNoOwnImageAndObeysTheProtectionOfItsProject() {
      assertThat(owner.post(CHECK, json("{'version':'17.11','image':'own:17.11'}")).text())
          .contains("image");
      assertThat(annotation(Names.ANNOTATION_CHECK_UPGRADE)).isEmpty();

      protectShop();
      long number = ticketOf(owner.post(CHECK, json("{'version':'17.11'}")));
      awaitState(number, "awaitingApproval");
      decide(admin, number, "approve").ok();
      awaitState(number, "done");
      assertThat(annotation(Names.ANNOTATION_CHECK_VERSION)).isEqualTo("17.11");
    }

    @Test
    void theReviewSaysThatCommitsWillWait() {
      patch(
          "shop/postgresreplications/orders/status",
          "{'status':{'topology':{'orders-2':{'blocksCommits':true}}}}");

      assertThat(warningsOf("'upgrade','parameters':{'version':'17.11'}")).contains("Commits wait");
      assertThat(warningsOf("'resize','parameters':{'memory':'2Gi'}")).contains("Commits wait");
      assertThat(warningsOf("'restart'")).contains("Commits wait");
      assertThat(warningsOf("'scale','parameters':{'units':4}")).doesNotContain("Commits wait");
    }

    private String warningsOf(String operation) {
      return owner
          .post(
              ORDERS_SET + "/operations?dryRun=true", json("{'operation':%s}".formatted(operation)))
          .ok()
          .path("warnings")
          .toString();
    }

    private String annotation(String key) {
      return stored(ORDERS).at("/metadata/annotations").path(key).asText();
    }
  }
}
