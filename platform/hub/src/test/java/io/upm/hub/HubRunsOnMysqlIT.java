package io.upm.hub;

import static io.upm.hub.OnRecordedHub.json;
import static io.upm.hub.OnRecordedHub.pathOf;
import static io.upm.hub.OnRecordedHub.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A run on two replicas while their MySQL fails over, and after a restore of an earlier state. */
@EnabledIfEnvironmentVariable(named = TestMysql.PROGRAM, matches = ".+")
class HubRunsOnMysqlIT {
  private static final String UPGRADE =
      "{'workflow':'upgrade-engine','parameters':{'cluster':'local','project':'shop',"
          + "'name':'orders','version':'17.11','backup':'unverified'}}";

  @Test
  void noStepIsRepeatedAfterAFailoverOrARestore(@TempDir Path data)
      throws IOException, InterruptedException {
    try (var mysql = new ReplicatedMysql();
        RecordedCluster cluster = RecordedCluster.open()) {
      TestStore store = TestStore.use(data, mysql);
      long generation = generationOf(cluster);
      try (RecordedHub first = RecordedHub.start(cluster, data);
          RecordedHub second = first.startReplica()) {
        String run =
            "/runs/" + first.as("olivia").post("/tickets", tree(UPGRADE)).ok().path("number");
        eventually().until(() -> !backupsOfRuns(cluster).isEmpty());
        byte[] earlier = HubBackupTest.backUp(store);

        HubTestClient requester = second.as("olivia");
        requester.get(run).ok();
        mysql.source.close();
        cluster
            .server()
            .patch(
                pathOf("shop/backups/%s/status".formatted(backupsOfRuns(cluster).getFirst())),
                json("{'status':{'phase':'Succeeded'}}"))
            .orThrow();
        requester.post(run + "/cancel", tree("{}")).problem(Reason.STORE_UNAVAILABLE);
        first.as("olivia").get("/unitsets").ok();
        assertThat(generationOf(cluster)).as("no change without a store").isEqualTo(generation);
        mysql.promoteReplica();

        HubTestClient admin = second.as("admin");
        eventually()
            .untilAsserted(
                () -> assertThat(outcomesOf(admin)).containsExactly("succeeded", "succeeded"));
        assertThat(admin.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
        assertThat(admin.get(run).ok().path("state").asText()).isEqualTo("running");
        assertThat(generationOf(cluster)).isEqualTo(generation + 1);

        assertThat(HubBackupTest.restore(store, earlier, 0)).contains("cancelled: 1");
        try (RecordedHub restarted = first.startReplica()) {
          HubTestClient again = restarted.signInAgain("admin");
          eventually().until(() -> again.get(run).ok().path("state").asText().equals("cancelled"));
          again.post(run + "/retry", tree("{}")).problem(Reason.CONFLICT);
          assertThat(again.get(run).ok().path("remains")).isEmpty();
          JsonNode later =
              again
                  .post(
                      "/tickets",
                      tree(
                          "{'workflow':'restart','notBefore':'%s','parameters':{'cluster':'local','project':'shop','name':'orders'}}"
                              .formatted(Instant.now().plusSeconds(3600))))
                  .ok();
          assertThat(later.path("number").asInt()).isGreaterThan(1000);
        }
        assertThat(generationOf(cluster)).isEqualTo(generation + 1);
        assertThat(backupsOfRuns(cluster)).hasSize(1);
      }
    }
  }

  private static ConditionFactory eventually() {
    return await().atMost(Duration.ofMinutes(1));
  }

  /** Returns the outcomes of the run's changes. */
  private static List<String> outcomesOf(HubTestClient admin) {
    return admin.get("/audit?filter=user:olivia+object:orders").items().stream()
        .filter(entry -> !entry.path("action").asText().startsWith("ticket."))
        .map(entry -> entry.path("outcome").asText())
        .toList();
  }

  private static long generationOf(RecordedCluster cluster) {
    return cluster
        .server()
        .get(pathOf("shop/unitsets/orders"))
        .orThrow()
        .at("/metadata/generation")
        .asLong();
  }

  private static List<String> backupsOfRuns(RecordedCluster cluster) {
    JsonNode backups = cluster.server().get(pathOf("shop/backups")).orThrow();
    return backups
        .path("items")
        .valueStream()
        .map(backup -> backup.at("/metadata/name").asText())
        .filter(name -> name.startsWith("orders-run"))
        .toList();
  }
}
