package io.upm.acceptance.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.InjectedFaults;
import io.upm.acceptance.node.support.InstalledPlugin;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PluginZip;
import io.upm.acceptance.node.support.Programs;
import io.upm.acceptance.node.support.RuntimePods;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Upgrades a third party's plugin, that of {@code upm plugin init}, to faulty versions, and takes
 * its source away.
 */
@Tag("base-image")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FaultyPluginIT {
  private static final String ID = "faulty";
  private static final String IMAGES = ", images: {\"12\": \"upm.local/base:bookworm\"}";

  @TempDir private static Path folder;
  private Cluster cluster;
  private InstalledPlugin plugin;
  private FaultyVersions versions;
  private Ledger ledger;
  private Tool upm;

  /** The set "stored" has one unit, so its Service fails as soon as that is unready. */
  @BeforeAll
  void createSets() throws IOException {
    cluster = Cluster.inNamespace("acceptance-faulty-plugin");
    upm = new Tool(cluster.namespace);
    plugin = new InstalledPlugin(cluster, ID);
    versions = new FaultyVersions(plugin, compileTemplate(), folder);
    String version = versions.offerSound();
    plugin.want(version, IMAGES);
    plugin.awaitServing(version);
    applySet("stored", "storages");
    applySet("cache", "emptyDir");
    cluster.awaitReady("stored", 1);
    cluster.awaitReady("cache", 1);
    ledger = new KeyValueLedger(cluster.service("stored-svc").getSpec().getClusterIP());
    cluster.await("the first write", () -> askService(page -> page.write(1) == Ledger.Answer.SAFE));
  }

  @AfterAll
  void removeSets() {
    plugin.remove();
    cluster.close();
  }

  @Order(1)
  @Test
  void theCommandAndTheLogNameAProbeThatThrows() throws IOException {
    String version = versions.offerFaulty("KeyValueLifecycle", "probe", "throwing");

    versions.whileServing(
        ledger,
        () ->
            versions.awaitWithdrawal(() -> {
              String output = upm.run("plugin", "upgrade", ID, version).expect(1).err();
              System.out.print(output);
              assertThat(output)
                  .contains("was rolled back", "probe failed", InjectedFaults.MESSAGE);
            }));

    assertThat(versions.log("stored-0") + versions.log("cache-0"))
        .contains("KeyValueLifecycle.probe(");
  }

  @Order(2)
  @ParameterizedTest
  @CsvSource({
    "KeyValueLifecycle, probe, down, RolledBack, the previous version finds the engine ready",
    "KeyValueLifecycle, probe, nothing, RolledBack, it returned null",
    "KeyValueLifecycle, probe, hanging, RolledBack, the probe timed out",
    "KeyValueLifecycle, probe, throwingLater, RolledBack, probe failed",
    "KeyValuePlugin, lifecycle, throwing, RolledBack, lifecycle failed",
    "KeyValueConfig, render, throwing, InvalidatesSets, failed in render",
    "KeyValueConfig, check, problem, InvalidatesSets, acceptance-faulty-plugin/stored"
  })
  void aFaultyVersionIsWithdrawn(
      String className, String method, String fault, String reason, String cause)
      throws IOException {
    String version = versions.offerFaulty(className, method, fault);

    versions.whileServing(
        ledger,
        () ->
            assertThat(versions.awaitWithdrawal(() -> plugin.want(version, IMAGES)))
                .startsWith(reason)
                .contains(cause));
  }

  @Order(3)
  @Test
  void aFaultyCanaryReachesNoOtherSet() throws IOException {
    String version = versions.offerFaulty("KeyValueLifecycle", "probe", "down");

    versions.whileServing(
        ledger,
        () ->
            assertThat(
                    versions.awaitWithdrawal(() ->
                        plugin.want(
                            version, IMAGES + ", rollout: {selector: {tier: stored}, pause: 1s}")))
                .startsWith("RolledBack"));

    assertThat(versions.log("cache-0")).doesNotContain("@" + version + "@");
  }

  @Order(4)
  @Test
  void withoutAutomaticRollbackTheStatusAdvisesOne() throws IOException {
    String version = versions.offerFaulty("KeyValueLifecycle", "probe", "throwing");

    versions.whileServing(
        ledger,
        () -> {
          assertThat(
                  versions.awaitWithdrawal(
                      () -> plugin.want(version, IMAGES + ", rollout: {automaticRollback: false}")))
              .startsWith("RolloutHalted");
          assertThat(
                  new Advised(cluster)
                      .await("stored", Advised.remedy("ROLLBACK", "probe failed"))
                      .type())
              .contains("back to version 100.0.0");
        });
    // This removes the digest that the rollback has pinned.
    upm.run("plugin", "upgrade", ID, "100.0.0").expect(0);
  }

  @Order(5)
  @Test
  void aPodStartsWithThePreviousVersionIfTheNewOneCannotStartIt() throws IOException {
    String version = versions.offerFaulty("KeyValueLifecycle", "start", "wrongCommand");

    assertThat(
            versions.awaitWithdrawal(() -> {
              plugin.want(version, IMAGES);
              plugin.awaitServing(version);
              losePodOf("stored");
            }))
        .contains("only the previous version could start the engine");
  }

  @Order(6)
  @Test
  void lostPodsReturnWithoutTheSourceAndWithoutThePlugin(@TempDir Path noZips) throws IOException {
    RuntimePods runtime = RuntimePods.ofClusterUnderTest(cluster);
    runtime.stop();
    runtime.start(noZips);
    losePodOf("cache");
    assertThat(cluster.is("Unit", "cache-0", "PluginAvailable")).isTrue();

    upm.run("plugin", "remove", ID, "--orphan").expect(0);
    runtime.stop();
    runtime.start(noZips);
    losePodOf("cache");
    losePodOf("stored");

    assertThat(cluster.is("Unit", "cache-0", "PluginAvailable")).isFalse();
    cluster.awaitData("the first write is still there", () -> askService(page -> page.has(1)));
  }

  private interface Question {
    boolean ask(Ledger.Page page) throws IOException;
  }

  private boolean askService(Question question) {
    try (Ledger.Page page = ledger.open(1000, 5000)) {
      return question.ask(page);
    } catch (IOException e) {
      return false;
    }
  }

  private void losePodOf(String set) {
    Pod lost = cluster.pod(set + "-0").orElseThrow();
    cluster.client.resource(lost).delete();
    cluster.await(
        "another Pod is ready",
        () ->
            cluster
                .pod(set + "-0")
                .filter(pod ->
                    !pod.getMetadata().getUid().equals(lost.getMetadata().getUid())
                        && Readiness.isPodReady(pod))
                .isPresent());
  }

  private void applySet(String name, String volumes) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: %s, labels: {tier: %1$s}}
        spec:
          type: faulty
          version: "12"
          units: 1
          externalService: {type: ClusterIP}
          resources: {requests: {cpu: 50m, memory: 192Mi}, limits: {memory: 256Mi}}
          %s: [{name: data, mountPath: /DATA_MOUNT, size: 1Gi}]
        """
            .formatted(name, volumes));
  }

  /** {@link NewPluginIT} builds the project with Maven, which takes minutes. */
  private PluginZip compileTemplate() throws IOException {
    assertThat(
            Programs.run(
                    folder,
                    Cluster.PATIENCE,
                    List.of(Path.of("..", "upm").toAbsolutePath().toString(), "plugin", "init", ID))
                .code())
        .isZero();
    Path classes = folder.resolve(ID + "/src/main/resources");
    try (Stream<Path> files = Files.walk(folder.resolve(ID + "/src/main/java"))) {
      String[] arguments =
          Stream.concat(
                  Stream.of("-proc:none", "-d", classes.toString()),
                  files.filter(Files::isRegularFile).map(Path::toString))
              .toArray(String[]::new);
      assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }
    return PluginZip.withKit(ID, classes);
  }
}
