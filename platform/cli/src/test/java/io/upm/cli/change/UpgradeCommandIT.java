package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.cli.ScriptedUser;
import io.upm.operations.operation.UpgradeCheck;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what {@code upm upgrade} does with each result of the check. A check needs a node, so the
 * tests answer in the runtime's place. The set is paused, so that no rollout is awaited.
 */
@Timeout(120)
@Tag("side-by-side")
@SuppressWarnings("NullAway.Init") // set before each test
class UpgradeCommandIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String UPGRADE = "upgrade orders --to 1.2.4";
  private static final String IRREVERSIBLE = "phase: Passed, irreversible: true";

  private TestCluster cluster;
  private ScriptedUser user;

  @BeforeEach
  void createSet(@TempDir Path home) throws IOException {
    cluster = TestCluster.open();
    cluster.apply("orders", "spec/pause=true");
    user = new ScriptedUser(home);
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aFailedOrUnfinishedCheckLeavesTheSpecAlone() {
    assertThat(answered("phase: Failed, message: no such image", UPGRADE).failure(1))
        .contains("nothing was changed", "no such image");
    assertThat(run(UPGRADE + " --timeout 1s").failure(1))
        .contains("nothing was changed", "--timeout");
    assertThat(run(UPGRADE + " --check --wait=false").failure(2)).contains("--wait=false");

    assertThat(set("orders").get().getMetadata().getGeneration()).isOne();
  }

  @Test
  void checksASetThatGitOpsManages() {
    set("orders")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("argocd-controller")
                .build(),
            yaml("{spec: {minReadySeconds: 7}}"));

    assertThat(answered("phase: Passed, message: one table is old", UPGRADE + " --check").ok())
        .contains("has passed", "Note: one table is old", "is reversible");
    assertThat(run(UPGRADE).failure(2)).contains("--yes");
    assertThat(version("orders")).isEqualTo("1.2.3");
  }

  @Test
  void anIrreversibleUpgradeWithoutBackupsNeedsAYes() {
    ScriptedUser.Result check = answered(IRREVERSIBLE, UPGRADE + " --check");
    assertThat(check.exitCode()).isEqualTo(5);
    assertThat(check.out()).contains("irreversible", "no spec.backup");
    answered(IRREVERSIBLE, UPGRADE + " --check --yes").ok();
    answered(IRREVERSIBLE, UPGRADE).failure(2);
    user.types("n");
    answered(IRREVERSIBLE, UPGRADE).failure(1);
    assertThat(version("orders")).isEqualTo("1.2.3");
    assertThat(annotations("orders")).doesNotContainKey(Names.ANNOTATION_ALLOW_IRREVERSIBLE);

    user.types("y");
    answered(IRREVERSIBLE, UPGRADE).ok();
    assertThat(version("orders")).isEqualTo("1.2.4");
    assertThat(annotations("orders")).containsEntry(Names.ANNOTATION_ALLOW_IRREVERSIBLE, "1.2.4");

    run("upgrade orders --to 1.2.5 --wait=false --yes").ok();
    assertThat(annotations("orders")).containsEntry(Names.ANNOTATION_ALLOW_IRREVERSIBLE, "1.2.5");
  }

  @Test
  void yesNeverSkipsABackupThatTheSetCanTake() {
    set("orders").patch(MERGE, yaml("{spec: {backup: {store: s3}}}"));

    assertThat(answered(IRREVERSIBLE, UPGRADE + " --yes").ok()).contains("takes a backup first");
    run("upgrade orders --to 1.2.5 --wait=false --yes").ok();

    assertThat(annotations("orders")).doesNotContainKey(Names.ANNOTATION_ALLOW_IRREVERSIBLE);
  }

  @Test
  void theSameCommandTriesAgainAfterARollback() {
    set("orders").patch(MERGE, yaml("{spec: {version: 1.2.4, image: 'own:1.2.4'}}"));
    assertThat(run(UPGRADE).ok()).contains("already has version 1.2.4");
    assertThat(annotations("orders")).doesNotContainKey(Names.ANNOTATION_RESTART);
    set("orders")
        .subresource("status")
        .patch(
            MERGE,
            yaml(
                "{status: {conditions: [{type: Degraded, status: 'True', reason: RolledBack, message: it exited, lastTransitionTime: '2027-01-01T00:00:00Z'}]}}"));

    answered("phase: Passed", UPGRADE).ok();

    assertThat(annotations("orders")).containsKey(Names.ANNOTATION_RESTART);
  }

  @Test
  void checksAProxyItselfAndChangesItsDatabase() {
    set("orders").patch(MERGE, yaml("{spec: {proxy: {version: 1.2.3}}}"));
    cluster.apply("orders-proxy");
    set("orders-proxy")
        .patch(
            MERGE,
            yaml(
                "{metadata: {ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: orders, uid: '%s', controller: true}]}}"
                    .formatted(set("orders").get().getMetadata().getUid())));

    answered("orders-proxy", "phase: Passed", "upgrade orders-proxy --to 1.2.4").ok();

    assertThat(set("orders").get().getSpec().proxy())
        .hasFieldOrPropertyWithValue("version", "1.2.4");
    assertThat(version("orders")).isEqualTo("1.2.3");
    assertThat(annotations("orders")).doesNotContainKey(Names.ANNOTATION_CHECK_UPGRADE);
  }

  @Test
  void listsNoCheckUnit() {
    cluster.applyUnit("solo");
    assertThat(run("get").ok()).contains("solo");

    cluster
        .client()
        .resources(Unit.class)
        .inNamespace(cluster.namespace())
        .withName("solo")
        .patch(MERGE, yaml("{metadata: {labels: {%s: orders}}}".formatted(Names.LABEL_CHECK_OF)));

    assertThat(run("get").ok()).doesNotContain("solo");
  }

  private ScriptedUser.Result answered(String fields, String command) {
    return answered("orders", fields, command);
  }

  /** Runs a command, and gives its check these fields of {@code status.upgradeCheck}. */
  private ScriptedUser.Result answered(String name, String fields, String command) {
    var running = CompletableFuture.supplyAsync(() -> run(command), Thread::startVirtualThread);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            running.isDone()
                || UpgradeCheck.of(set(name).get()).filter(check -> !check.hasEnded()).isPresent());
    assertThat(running).as("a command that waits for its check").isNotDone();
    String id = annotations(name).getOrDefault(Names.ANNOTATION_CHECK_UPGRADE, "");
    set(name)
        .subresource("status")
        .patch(
            MERGE,
            yaml(
                "{status: {observedGeneration: 1, upgradeCheck: {version: 1.2.4, request: '%s', %s}}}"
                    .formatted(id, fields)));
    return running.join();
  }

  private ScriptedUser.Result run(String command) {
    return user.run(command, "-n", cluster.namespace(), "--kubeconfig", TestCluster.kubeconfig());
  }

  private Resource<UnitSet> set(String name) {
    return cluster
        .client()
        .resources(UnitSet.class)
        .inNamespace(cluster.namespace())
        .withName(name);
  }

  private String version(String name) {
    return set(name).get().getSpec().version();
  }

  private Map<String, String> annotations(String name) {
    return set(name).get().getMetadata().getAnnotations();
  }

  private static String yaml(String text) {
    return TestManifests.tree(text).toString();
  }
}
