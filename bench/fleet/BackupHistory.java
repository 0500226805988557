import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Backup;
import io.upm.api.Names;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;

/**
 * Gives the sets of all namespaces but the first the objects that default backups leave, and
 * compares {@code upm status} with and without them. The schedules are suspended, because simulated
 * agents take no backups.
 */
record BackupHistory(KubernetesClient client, int days) {
  private static final int ROUNDS = 7;
  private static final String BACKUP =
      "{unitSet: %s, type: mysql, action: full-backup, store: s3, retries: 2}";

  /** The set must not exist yet, so that no backup starts. */
  void seed(String namespace, String set) {
    client
        .resource(
            "---\n{apiVersion: upm.syntropycloud.io/v1alpha1, kind: BackupSchedule, metadata: {name: %s-backup}, spec: {schedule: '@daily', suspend: true, retention: {keepFor: %dd}, backup: %s}}"
                .formatted(set, days, BACKUP.formatted(set)))
        .inNamespace(namespace)
        .create();
    for (int day = 0; day <= days; day++) {
      HasMetadata backup =
          client
              .resource(
                  "---\n{apiVersion: upm.syntropycloud.io/v1alpha1, kind: Backup, metadata: {name: %1$s-%2$d, labels: {upm.io/backup-schedule: %1$s-backup}, annotations: {%3$s: %4$s}}, spec: %5$s}"
                      .formatted(
                          set,
                          day,
                          Names.ANNOTATION_DEFINITION,
                          "x".repeat(1000),
                          BACKUP.formatted(set)))
              .inNamespace(namespace)
              .create();
      String location = "s3://backups/%s/%s/%d/".formatted(namespace, set, day);
      var status =
          Map.of(
              "phase",
              "Succeeded",
              "location",
              location,
              "message",
              "backup " + location + " is complete",
              "completionTime",
              Instant.now().minus(Duration.ofDays(day)).truncatedTo(ChronoUnit.SECONDS).toString(),
              "values",
              Map.of("gtidExecuted", UUID.randomUUID() + ":1-1000", "logArchive", "true"));
      client
          .resource(backup)
          .subresource("status")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              client.getKubernetesSerialization().asJson(Map.of("status", status)));
    }
  }

  void compareStatus(String kubeconfig) throws Exception {
    double[] without = new double[ROUNDS];
    double[] with = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      without[round] = timeStatus(kubeconfig, "fleet-0", "set-0");
      with[round] = timeStatus(kubeconfig, "fleet-1", "set-20");
    }
    Arrays.sort(without);
    Arrays.sort(with);
    System.out.printf(
        "upm status: %.2f s without history, and %.2f s with it; %d Backups have succeeded%n",
        without[ROUNDS / 2],
        with[ROUNDS / 2],
        client.resources(Backup.class).inAnyNamespace().list().getItems().stream()
            .filter(one -> one.getStatus().location() != null)
            .count());
  }

  private static double timeStatus(String kubeconfig, String namespace, String set)
      throws Exception {
    long start = System.nanoTime();
    Process tool =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("tool"),
                "io.upm.cli.UpmCli",
                "status",
                set,
                "-n",
                namespace,
                "--kubeconfig",
                kubeconfig)
            .redirectErrorStream(true)
            .start();
    String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (tool.waitFor() != 0) {
      throw new IllegalStateException(output);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
