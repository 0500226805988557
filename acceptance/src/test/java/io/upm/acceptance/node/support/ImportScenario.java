package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code upm import} into a set from {@code upm create} while an application writes. The
 * source is a plain Pod that UPM doesn't manage, and the import's user is not a superuser.
 *
 * <p>A subclass declares its tags itself, because the test runner reads them from its source file.
 */
public abstract class ImportScenario {
  /** The source's user {@code mover} has this password. */
  public static final String PASSWORD = "source-secret";

  private static final String SET = "orders";
  private static final String SOURCE = "source";
  private static final int MIN_WRITES = 40;
  private static final int CLIENT_TIMEOUT_MILLIS = 20_000;

  private final String engine;
  private final int port;

  public ImportScenario(String engine, int port) {
    this.engine = engine;
    this.port = port;
  }

  /**
   * Returns a shell script that runs the source in the empty directory {@code /source}. It has the
   * user {@code mover}, and the database {@code shop} with the table of {@link MovingLedger}.
   */
  public abstract String sourceScript();

  /** Returns further options for the start of the import. */
  public List<String> importOptions() {
    return List.of();
  }

  @Test
  public void losesNoRowAndPausesWritesBriefly(@TempDir Path directory) throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-import-" + engine);
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      var upm = new Tool(cluster.namespace);
      store.declareIn(cluster);
      upm.run("create", engine, SET, "--storage-size", "2Gi", "--database", "shop").expect(0);
      cluster.edit("UnitSet", SET, spec -> spec.put("backup", Map.of("store", "s3")));
      cluster.await(
          "the first backup",
          () ->
              cluster.find("BackupSchedule", SET + "-backup").isPresent()
                  && cluster.is("BackupSchedule", SET + "-backup", "LastBackupSucceeded"));
      cluster.awaitReady(SET, 1);
      String host = startSource(cluster, SET, engine, port, sourceScript());
      var source = new MovingLedger.Server(url(host), "mover", PASSWORD);
      var target =
          new MovingLedger.Server(
              url(DatabaseClient.addressOf(cluster, SET + "-readwrite", port)),
              "shop",
              GrowthScenario.secret(cluster, SET + "-shop-owner-connection", "password"));

      try (var writer =
          NumberedWriter.start(new MovingLedger(source, target), CLIENT_TIMEOUT_MILLIS)) {
        awaitMoreWrites(cluster, writer);
        assertThat(startImport(upm, host).out())
            .containsSubsequence("Not imported:", "The lag is", "--cutover");
        assertThatThrownBy(() -> deleteRows(target)).isInstanceOf(SQLException.class);

        assertThat(upm.run("delete", SET, "--yes").expect(1).err()).contains("--abort");
        assertThat(upm.runKubectl("delete", "unitset", SET, "--dry-run=server").err())
            .contains("was importing");

        writer.countFromNow();
        assertThat(upm.run("import", SET, "--cutover").expect(0).out()).contains("checksums match");
        awaitMoreWrites(cluster, writer);
        Duration pause = writer.longestPause();
        Set<Long> acknowledged = writer.stop();

        System.out.printf("The %s import paused writes for %d ms.%n", engine, pause.toMillis());
        NumberedWriter.awaitRows(cluster, new MovingLedger(target, target), acknowledged);
        assertThat(pause).isLessThan(Duration.ofSeconds(5));
      }
      assertThatThrownBy(() -> deleteRows(source)).hasMessageMatching("(?s).*read.only.*");
      assertThat(cluster.client.secrets().inNamespace(cluster.namespace).list().getItems())
          .noneMatch(secret -> secret.getMetadata().getName().startsWith(SET + "-import"));
      cluster.await(
          "a full backup of the imported data",
          () ->
              cluster.list("Backup").stream()
                  .map(backup -> backup.getMetadata().getName())
                  .anyMatch(name ->
                      name.startsWith(SET + "-import-") && cluster.is("Backup", name, "Complete")));
    }
  }

  private Tool.Result startImport(Tool upm, String host) {
    var arguments =
        new ArrayList<>(
            List.of(
                "import", SET, "--from", "mover@" + host + "/shop", "--password-stdin", "--yes"));
    arguments.addAll(importOptions());
    return upm.runWithInput(PASSWORD + "\n", arguments).expect(0);
  }

  /** Starts the source with the image and the user of the set's Pod, and returns its address. */
  public static String startSource(
      Cluster cluster, String set, String engine, int port, String script) {
    PodSpec unit = cluster.pod(set + "-0").orElseThrow().getSpec();
    Container database =
        unit.getContainers().stream()
            .filter(container -> container.getName().equals(engine))
            .findFirst()
            .orElseThrow();
    cluster
        .client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(SOURCE)
                .endMetadata()
                .withNewSpec()
                .withSecurityContext(unit.getSecurityContext())
                .withTerminationGracePeriodSeconds(0L)
                .addNewVolume()
                .withName(SOURCE)
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .addNewContainer()
                .withName(SOURCE)
                .withImage(database.getImage())
                .withCommand("sh", "-ec", script)
                .addNewVolumeMount()
                .withName(SOURCE)
                .withMountPath("/source")
                .endVolumeMount()
                .withNewReadinessProbe()
                .withPeriodSeconds(1)
                .withNewTcpSocket()
                .withNewPort(port)
                .endTcpSocket()
                .endReadinessProbe()
                .endContainer()
                .endSpec()
                .build())
        .inNamespace(cluster.namespace)
        .create();
    cluster.await(
        "the source is ready", () -> cluster.pod(SOURCE).filter(Readiness::isPodReady).isPresent());
    return cluster.podAddress(SOURCE);
  }

  private String url(String host) {
    return "jdbc:%s://%s:%d/shop".formatted(engine, host, port);
  }

  private static void deleteRows(MovingLedger.Server server) throws SQLException {
    try (Connection connection = server.connect();
        var statement = connection.createStatement()) {
      statement.execute("DELETE FROM numbered");
    }
  }

  private static void awaitMoreWrites(Cluster cluster, NumberedWriter writer) {
    int target = writer.acknowledgedSoFar() + MIN_WRITES;
    cluster.await("more acknowledged writes", () -> writer.acknowledgedSoFar() >= target);
  }
}
