package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code upm selftest}, and checks that it deletes all its objects and no others. */
@Tag("side-by-side")
@Tag("snapshots")
@Tag("postgresql")
class SelfTestIT {
  @Test
  void passesEveryStepAndLeavesOnlyTheUsersBackups(@TempDir Path directory) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-selftest");
        var store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      cluster.apply(store.secret("keys", Base64.getEncoder().encodeToString(new byte[32])));
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: BackupStore
          metadata: {name: s3}
          spec: {bucket: backups, prefix: site, endpoint: "%s", encryption: AES256, secretRef: {name: keys}}
          """
              .formatted(store.endpoint()));
      Path usersBackup = store.file("s3://backups/site/shop/", "data");
      Files.createDirectories(usersBackup.getParent());
      Files.writeString(usersBackup, "orders");

      JsonNode report =
          report(
              new Tool(cluster.namespace)
                  .run("selftest", "postgresql", "--store=s3", "--storage-class=btrfs", "-o=json")
                  .expect(0));

      assertThat(report.findValuesAsText("result")).hasSize(10).containsOnly("passed");
      assertThat(report.toString()).contains("the logs were restored up to");
      assertCleanedUp(cluster, report);
      try (Stream<Path> files = Files.walk(store.file("s3://backups/", "site"))) {
        assertThat(files.filter(Files::isRegularFile)).containsExactly(usersBackup);
      }
    }
  }

  @Test
  void failedRunIsKeptUntilItsCleanupCommandRuns() throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-selftest-kept")) {
      var upm = new Tool(cluster.namespace);
      JsonNode report =
          report(
              upm.run(
                      "selftest",
                      "postgresql",
                      "--memory=900Gi",
                      "--timeout=15s",
                      "--keep",
                      "-o=json")
                  .expect(1));

      assertThat(report.at("/engines/0/steps/0/message").asText()).contains("timed out");
      assertThat(report.findValuesAsText("result")).doesNotContain("passed");
      assertThat(cluster.client.namespaces().withName(report.path("namespace").asText()).get())
          .isNotNull();

      String advised = report.at("/cleanup/message").asText().replaceFirst(".*run: upm ", "");
      upm.runOffline(advised.split(" ", -1)).expect(0);
      assertCleanedUp(cluster, report);
    }
  }

  private static JsonNode report(Tool.Result result) throws IOException {
    return new JsonMapper().readTree(result.out());
  }

  private static void assertCleanedUp(Cluster cluster, JsonNode report) {
    String namespace = report.path("namespace").asText();
    assertThat(cluster.client.namespaces().withName(namespace).get()).isNull();
    assertThat(cluster.client.persistentVolumes().list().getItems())
        .extracting(volume -> volume.getSpec().getClaimRef())
        .noneMatch(claim -> claim != null && namespace.equals(claim.getNamespace()));
  }
}
