package io.upm.runtime;

import static io.upm.runtime.ControllerScene.QUIET;
import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.cli.ToolRun;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.testing.SimulatedOperation;
import io.upm.runtime.testing.TestCluster;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code upm coverage} and the warning about missing backups, with the real controllers. */
@SuppressWarnings("NullAway.Init") // set before each test
class CoverageIT extends WithControllers {
  private TestCluster cluster;

  @BeforeEach
  void open() {
    cluster = scene.cluster();
  }

  @Test
  void aSetWithoutBackupsHasAWarningUntilItIsDeclaredDisposable() {
    create("db");
    Map<String, String> pods = scene.uids();

    assertThat(upm("status", "db").expect(0).out())
        .contains("db has no backup.", "upm set db -n %s --disposable".formatted(namespace()))
        .doesNotContain("No problems found");
    upm("status", "db", "--wait", "1m").expect(0);
    assertThat(upm("get", "sets").expect(0).out()).contains("no backup");
    assertThat(upm("coverage").expect(1).out()).containsPattern("db +acme +Unprotected +never");

    upm("set", "db", "--disposable", "--timeout", "1m").expect(0);

    assertThat(upm("status", "db").expect(0).out()).contains("No problems found");
    assertThat(upm("coverage").expect(0).out()).containsPattern("db +acme +Disposable");

    upm("set", "db", "--no-disposable", "--timeout", "1m").expect(0);
    upm("coverage").expect(1);
    assertThat(scene.uids()).isEqualTo(pods);
  }

  @Test
  void followsBackupsTestRestoresAndSchedulesButNotThoseOfAnEarlierDatabase() {
    create("db");
    create("other");
    apply("Backup", "first", "unitSet: db, type: acme, action: copy, verify: {}");
    awaitOperation("db-0", "copy").succeed("copied", Map.of("backup", "s3://shelf/1/"));
    awaitCoverage(0, "db +acme +Protected +\\d+ s ago +never +- +- +unknown", "db");
    upm("coverage", "db", "--max-test-age", "7d").expect(1);

    passTestRestore();
    awaitCoverage(0, "Protected +\\d+ s ago +\\d+ s ago +- +- +\\d+ s", "db", "--max-test-age=7d");
    assertThat(upm("coverage", "-o", "json").expect(1).out())
        .containsSubsequence("\"other\"", "\"Unprotected\"", "\"db\"", "\"TestRestore\"");

    apply(
        "BackupSchedule",
        "nightly",
        "schedule: '@yearly', suspend: true, backup: {unitSet: db, type: acme, action: copy}");
    awaitCoverage(1, "db: Its backup schedule is suspended", "db");
    cluster.remove(BackupSchedule.class, "nightly");
    awaitCoverage(0, "Protected", "db");
    String version = cluster.get(UnitSet.class, "db").getMetadata().getResourceVersion();
    scene.restartBesideAgents();
    await()
        .during(QUIET)
        .atMost(SOON)
        .until(() ->
            cluster.get(UnitSet.class, "db").getMetadata().getResourceVersion().equals(version));

    cluster.remove(UnitSet.class, "db");
    await().atMost(SOON).until(() -> cluster.all(Unit.class).size() == 1);
    cluster.remove(PersistentVolumeClaim.class, "db-0-data");
    create("db");
    assertThat(upm("coverage", "db").expect(1).out()).containsPattern("Unprotected +never +- ");
  }

  @Test
  void aRestoredSetKnowsHowLongItsRestoreTook() {
    cluster.apply(
        "db", "spec/units=1", "spec/restoreFrom={action: polish, parameters: {source: shelf}}");
    restore("db-0");
    scene.awaitReady("db", 1);

    assertThat(upm("coverage", "-o", "yaml").expect(1).out()).contains("source: \"Restore\"");
  }

  @Test
  void aTypoDoesNotPassTheCheck() {
    create("db");

    assertThat(upm("coverage", "bd").expect(3).err()).contains("no UnitSet named bd");
    assertThat(upm("coverage", "-l", "tier=prod").expect(3).err()).contains("tier=prod");
    assertThat(upm("coverage", "-l", "tier in prod").expect(2).err()).contains("--selector");
    upm("coverage", "-l", "tier!=prod").expect(1);
    assertThat(ToolRun.of("coverage", "--kubeconfig", TestCluster.kubeconfig()).expect(1).out())
        .containsPattern(namespace() + " +db ");
  }

  private void passTestRestore() {
    String set =
        await()
            .atMost(SOON)
            .ignoreExceptions()
            .until(
                () ->
                    Optional.ofNullable(cluster.get(Backup.class, "first").getStatus().trial())
                        .map(trial -> trial.unitSet()),
                Optional::isPresent)
            .orElseThrow();
    awaitCoverage(0, "Temporary", set);
    restore(set + "-0");
    awaitOperation(set + "-0", "inspect").succeed("sound");
  }

  private void restore(String unit) {
    awaitOperation(unit, "polish").succeed("restored");
    scene.runtime().agents().fill(new UnitKey(namespace(), unit));
  }

  private void create(String name) {
    cluster.apply(name, "spec/units=1", "spec/parameters={}");
    scene.awaitReady(name, 1);
  }

  private void apply(String kind, String name, String spec) {
    cluster
        .client()
        .resource(
            "apiVersion: upm.syntropycloud.io/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: %s}\nspec: {%s}"
                .formatted(kind, name, namespace(), spec))
        .create();
  }

  private SimulatedOperation awaitOperation(String unit, String action) {
    return await()
        .atMost(SOON)
        .until(
            () ->
                cluster.all(GrpcCall.class).stream()
                    .filter(call -> call.getSpec().targetUnit().equals(unit))
                    .filter(call -> call.getSpec().action().equals(action))
                    .findFirst()
                    .flatMap(call ->
                        scene.runtime().agents().operation(call.getMetadata().getUid() + "-1")),
            Optional::isPresent)
        .orElseThrow();
  }

  private void awaitCoverage(int exitCode, String pattern, String... arguments) {
    String[] command =
        Stream.concat(Stream.of("coverage"), Stream.of(arguments)).toArray(String[]::new);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(upm(command).expect(exitCode).out()).containsPattern(pattern));
  }

  private String namespace() {
    return cluster.namespace();
  }

  private ToolRun upm(String... arguments) {
    return ToolRun.of(
        Stream.concat(
                Stream.of(arguments),
                Stream.of("-n", namespace(), "--kubeconfig", TestCluster.kubeconfig()))
            .toArray(String[]::new));
  }
}
