package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.EngineResource;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.cli.ScriptedUser;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that take a selector, with a {@link ScriptedRuntime}. */
@Timeout(240)
@Tag("side-by-side")
@SuppressWarnings("NullAway.Init") // set before each test
class FleetCommandIT {
  private static final String OLD = ScriptedRuntime.FIRST_VERSION;
  private static final String NEW = "1.2.4";
  private static final String UPGRADE = "upgrade -l tier=prod --to 1.2.4 --waves 1,3,100%";
  private static final String QUICK = " --soak 0s --yes";

  private TestCluster cluster;
  private ScriptedRuntime runtime;
  private ScriptedUser user;
  private Resource<EngineResource> engine;

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    cluster = TestCluster.open();
    runtime = new ScriptedRuntime(cluster);
    user = new ScriptedUser(home);
    // Engines have no namespace, so each test has its own type.
    engine =
        cluster
            .client()
            .resource(
                read(
                    EngineResource.class,
                    """
                    metadata: {name: %1$s}
                    spec:
                      type: %1$s
                      plugin: {id: fleet, version: 1.0.0, active: true}
                      series: [{name: 1.x, since: '1.0', until: '2.0'}, {name: 2.x, since: '2.0', until: '3.0'}]
                    """
                        .formatted(cluster.namespace())));
    engine.create();
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      try (TestCluster _ = cluster;
          ScriptedRuntime _ = runtime) {
        engine.delete();
      }
    }
  }

  @Test
  void haltsAtTheFirstFailureAlsoWhenRepeatedAndThenResumes() {
    Stream.of("a", "b", "c", "d").forEach(this::create);
    runtime.broken.add("b");
    String revert = "upm upgrade b -n %s --to %s".formatted(cluster.namespace(), OLD);

    ScriptedUser.Result first = run(UPGRADE + QUICK + " --parallel 1");
    assertThat(first.failure(1)).contains("wave 2", "/b has failed", "the server exited");
    assertThat(first.out()).contains("Wave 1 has passed", revert, "2 not started");
    assertThat(versions()).containsExactly(NEW, NEW, OLD, OLD);

    ScriptedUser.Result second = run(UPGRADE + QUICK);
    assertThat(second.failure(1)).contains("wave 0", "/b has failed");
    assertThat(second.out()).contains(revert);
    assertThat(versions()).containsExactly(NEW, NEW, OLD, OLD);

    runtime.broken.clear();
    await().until(() -> run("status b").exitCode() == 0);
    assertThat(run(UPGRADE + QUICK).ok()).contains("Done: 4 passed, 0 skipped.");
    assertThat(versions()).containsOnly(NEW);
    // It neither asks nor soaks again.
    assertThat(run(UPGRADE + " --soak 1h").ok()).contains("0 to change", "4 passed");
  }

  @Test
  void showsWhatItSkipsAndChangesNothingWithoutAYes() {
    Stream.of("a", "argo", "online").forEach(this::create);
    create("major", "spec/version=\"2.0.1\"");
    create("test", "metadata/labels/tier=\"test\"");
    cluster
        .set("argo")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("argocd-controller")
                .build(),
            "{\"spec\": {\"minReadySeconds\": 7}}");
    cluster
        .client()
        .resource(
            read(
                Upgrade.class,
                "{metadata: {name: online}, spec: {unitSet: online, version: 2.0.1, stage: Prepare}}"))
        .inNamespace(cluster.namespace())
        .create();

    assertThat(run(UPGRADE + " -A --dry-run --type " + cluster.namespace()).ok())
        .contains("Argo CD", "online upgrade is running", "not in its release series")
        .contains("1 to change, 0 changed already, 3 skipped");
    assertThat(run(UPGRADE).failure(2)).contains("--yes");
    user.types("n");
    run(UPGRADE).failure(1);
    assertThat(run("upgrade -l tier=prd --to 1.2.4").failure(3)).contains("tier=prd");
    assertThat(run("upgrade -l tier==(( --to 1.2.4").failure(2)).contains("not a label selector");
    assertThat(run("upgrade --selector= --to 1.2.4 --yes").failure(2)).contains("empty");
    assertThat(run("upgrade -l tier=prod --to 12.4 --yes").failure(1)).contains("all selected");

    assertThat(versions()).doesNotContain(NEW);
    assertThat(annotations("a")).doesNotContainKey(Names.ANNOTATION_CHECK_UPGRADE);
  }

  @Test
  void yesIsNoConsentAndTheNextSetBecomesTheCanary() {
    Stream.of("a", "b", "c").forEach(this::create);
    runtime.checks.put("a", "phase: Passed, irreversible: true");
    runtime.checks.put("b", "phase: Failed, message: no such image");

    ScriptedUser.Result halted = run(UPGRADE + QUICK);
    assertThat(halted.failure(1)).contains("wave 1", "/b has failed", "no such image");
    assertThat(halted.out()).contains("nothing to revert");
    assertThat(versions()).containsOnly(OLD);

    runtime.checks.remove("b");
    ScriptedUser.Result resumed = run(UPGRADE + QUICK);
    assertThat(resumed.exitCode()).as(resumed.out() + resumed.err()).isEqualTo(5);
    assertThat(resumed.err()).contains("irreversible", "upm upgrade a -n");
    assertThat(versions()).containsExactly(OLD, NEW, NEW);
    assertThat(annotations("a")).doesNotContainKey(Names.ANNOTATION_ALLOW_IRREVERSIBLE);
  }

  @Test
  void aCanaryThatAwaitsItsWindowOrRestartsHasNotPassed() {
    Stream.of("a", "b").forEach(this::create);
    runtime.deferred.add("a");
    assertThat(run(UPGRADE + QUICK + " --timeout 10s").failure(1))
        .contains("/a holds the change back", "Sunday");

    runtime.deferred.clear();
    runtime.crashing.add("a");
    assertThat(run("upgrade -l tier=prod --to 1.2.5 --soak 1h --yes").failure(1))
        .contains("a-0 has restarted");
    assertThat(versions()).containsExactly("1.2.5", OLD);
  }

  @Test
  void aSetThatIsRelabelledBeforeItsTurnIsSkipped() {
    Stream.of("a", "b").forEach(this::create);
    runtime.deferred.add("a");
    var running =
        CompletableFuture.supplyAsync(() -> run(UPGRADE + QUICK), Thread::startVirtualThread);
    await().atMost(Duration.ofMinutes(2)).until(() -> versions().contains(NEW));

    ScriptedRuntime.patch(cluster.set("b"), "{metadata: {labels: {tier: frozen}}}");
    runtime.deferred.clear();

    assertThat(running.join().ok()).contains("no longer selected", "1 passed, 1 skipped");
    assertThat(versions()).containsExactly(NEW, OLD);
  }

  @Test
  void setRestartAndStatusTakeASelector() {
    create("a", "spec/parameters={\"old\": \"1\"}");
    create("b");
    create("test", "metadata/labels/tier=\"test\"");
    String change = "set -l tier=prod size=9 depth=2 --unset old --memory 1Gi";

    assertThat(run(change + QUICK).ok()).contains("2 to change", "2 passed");
    assertThat(cluster.all(UnitSet.class))
        .extracting(set -> String.join(",", new TreeSet<>(set.getSpec().parameters().keySet())))
        .containsExactly("depth,size", "depth,size", "");
    assertThat(run(change).ok()).contains("0 to change");

    assertThat(run("restart -l tier=prod" + QUICK).ok()).contains("2 passed");
    assertThat(annotations("test")).doesNotContainKey(Names.ANNOTATION_RESTART);
    String since = annotations("a").get(Names.ANNOTATION_RESTART);
    assertThat(run("restart -l tier --dry-run --unless-restarted-since " + since).ok())
        .contains("1 to change, 2 changed already");

    assertThat(run("status -l tier=prod").ok()).contains("2 sets, none with a problem");
    assertThat(TestManifests.tree(run("status -l tier=prod -o json").ok()).path("items"))
        .hasSize(2);
    runtime.broken.add("b");
    ScriptedRuntime.patch(cluster.set("b"), "{spec: {version: 1.2.4}}");
    await().until(() -> run("status -l tier=prod").out().contains("the server exited"));
    assertThat(run("status -l tier=prod").exitCode()).isOne();
  }

  @Test
  void aFailedBackupHoldsBackNoOther() {
    Stream.of("a", "b").forEach(this::create);
    create("cache", "spec/disposable=true");
    create("stopped", "spec/hibernate=true");
    cluster
        .client()
        .resource(
            read(
                BackupStore.class,
                "{metadata: {name: s3}, spec: {bucket: backups, secretRef: {name: db-secret}, encryption: none}}"))
        .inNamespace(cluster.namespace())
        .create();
    runtime.broken.add("a");
    String backup = "backup -l tier=prod --action dump --parallel 1";

    assertThat(run(backup + " --dry-run").out()).contains("2 planned, 1 failed, 1 skipped.");
    assertThat(cluster.all(Backup.class)).isEmpty();

    ScriptedUser.Result result = run(backup);
    assertThat(result.failure(1)).contains("2 sets");
    assertThat(result.out())
        .contains("the bucket is full", "s3://b/one", "1 backed up, 2 failed, 1 skipped.");
    assertThat(run("backup b --action dump --name single").ok())
        .contains("created Backup single", "s3://b/one");
  }

  private void create(String name, String... changes) {
    runtime.create(
        name,
        Stream.concat(
                Stream.of(
                    "spec/units=1",
                    "spec/type=\"%s\"".formatted(cluster.namespace()),
                    "metadata/labels/tier=\"prod\""),
                Stream.of(changes))
            .toList());
  }

  private ScriptedUser.Result run(String command) {
    return user.run(command, "-n", cluster.namespace(), "--kubeconfig", TestCluster.kubeconfig());
  }

  private List<String> versions() {
    return cluster.all(UnitSet.class).stream().map(set -> set.getSpec().version()).toList();
  }

  private Map<String, String> annotations(String name) {
    return cluster.set(name).require().getMetadata().getAnnotations();
  }

  private static <T> T read(Class<T> kind, String yaml) {
    return TestManifests.SERIALIZATION.convertValue(TestManifests.tree(yaml), kind);
  }
}
