package io.upm.hub.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.HubTestClient;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of the manual on two whole hubs, from saving its file to its last step. */
class WorkflowApiIT {
  private static final String PATH = "/workflows/backup-and-restart";

  @Test
  void aSavedWorkflowRunsOnAfterItsReplicaIsKilled(@TempDir Path folder) throws Exception {
    String source =
        Files.readString(Path.of("../../docs/hub/workflows.md")).split("```(yml)?", -1)[1];
    try (RecordedCluster cluster = RecordedCluster.open();
        RecordedHub first = RecordedHub.start(cluster, folder)) {
      var operator = new PlayedOperator(cluster.server());
      save(first, source);
      String run =
          "/runs/"
              + first
                  .as("olivia")
                  .post(
                      "/tickets",
                      Map.of(
                          "workflow",
                          "backup-and-restart",
                          "parameters",
                          Map.of("cluster", "local", "project", "shop", "name", "Orders")))
                  .ok()
                  .path("number");
      await().until(() -> first.as("olivia").get(run).text().contains("is pending"));
      first.as("admin").delete(PATH).ok();

      try (RecordedHub second = first.startReplica()) {
        first.kill();
        await()
            .atMost(Duration.ofMinutes(1))
            .pollInterval(Duration.ofMillis(500))
            .untilAsserted(() -> {
              operator.reconcile();
              JsonNode state = second.as("olivia").get(run).ok();
              assertThat(state.path("state").asText()).as("%s", state).isEqualTo("done");
            });

        assertThat(operator.list("shop", "backups")).hasSize(3);
        assertThat(second.as("admin").get("/audit").each("action"))
            .containsOnlyOnce(
                "workflow.save", "workflow.delete", "backup.create", "operation.restart");
      }
    }
  }

  private static void save(RecordedHub hub, String source) {
    HubTestClient admin = hub.as("admin");
    Map<String, String> file = Map.of("source", source);
    hub.as("olivia").put(PATH, file).problem(Reason.FORBIDDEN);
    hub.as("olivia").delete(PATH).problem(Reason.FORBIDDEN);
    admin.put("/workflows/restart", file).problem(Reason.CONFLICT);
    admin.delete("/workflows/restart").problem(Reason.CONFLICT);
    assertThat(admin.put("/workflows/other", file).invalidField()).isEqualTo("source");
    assertThat(
            admin.put(PATH, Map.of("source", source.replace("6h", "long"))).problem(Reason.INVALID))
        .contains("steps[1].timeout");
    admin.put(PATH + "?dryRun=true", file).ok();
    admin.delete(PATH).problem(Reason.NOT_FOUND);

    admin.put(PATH, file).ok();

    assertThat(hub.as("vera").get("/workflows").each("name"))
        .containsAll(WorkflowCatalog.BUILT_IN)
        .endsWith("backup-and-restart");
  }
}
