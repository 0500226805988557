package io.upm.runtime.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.upm.api.EngineEdition;
import io.upm.api.EngineResource;
import io.upm.api.Names;
import io.upm.host.archive.PluginArchive;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.operations.planner.KnownEngine;
import io.upm.runtime.engine.EngineManual;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginInstallation;
import io.upm.runtime.engine.ToyZip;
import io.upm.runtime.kube.LeanClient;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnginePublisherIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String BUNDLED = "toy-1.0.0 active bundled";

  private final List<String> writes = new CopyOnWriteArrayList<>();
  private final TestCluster cluster = TestCluster.open();
  private final KubernetesClient client =
      LeanClient.builder()
          .withConfig(cluster.client().getConfiguration())
          .withHttpClientBuilderConsumer(
              builder -> builder.addOrReplaceInterceptor("writes", new WriteRecorder()))
          .build();
  private final Path root;
  private final PluginDirectory plugins;
  private final EnginePublisher publisher;

  EnginePublisherIT(@TempDir Path root) throws IOException {
    this.root = root;
    ToyZip.sound("toy", "1.0.0", "1")
        .with("classes/toy-topologies", "yes")
        .write(root.resolve("bundled/toy.zip"));
    plugins =
        new PluginDirectory(root.resolve("bundled"), root.resolve("work"), ImageOverrides.NONE);
    publisher = new EnginePublisher(client, plugins);
  }

  @AfterEach
  void close() {
    publisher.close();
    plugins.close();
    role().delete();
    cluster.client().resources(EngineResource.class).delete();
    client.close();
    cluster.close();
  }

  @Test
  void followsAnUpgradeAPinAndARemoval() throws Exception {
    publisher.start();
    awaitEngines(BUNDLED);
    LoadedPlugin bundled = plugins.engines().getFirst().loaded();

    install("1.1.0");
    awaitEngines("toy-1.1.0 active");
    assertThat(engine("toy-1.1.0").require().getSpec().parameters())
        .singleElement()
        .satisfies(one -> assertThat(one.defaultValue()).isEqualTo("7"));
    assertThat(bundled.reclaimed(LIMIT)).as("the previous version is garbage collected").isTrue();

    assertThat(plugins.find("toy", "1.0.0")).isPresent();
    awaitEngines("toy-1.0.0 bundled", "toy-1.1.0 active");

    plugins.uninstall("toy");
    awaitEngines(BUNDLED);
  }

  @Test
  void publishesEditionsAndFollowsTheirDefaultVersion() {
    var spec = EngineSpecs.of(plugins.loadedVersions().getFirst()).spec();
    for (String version : List.of("1.1", "1.2")) {
      try (var objects = new EngineObjects(client, () -> {})) {
        objects.sync(
            List.of(
                new KnownEngine(
                    spec.with(
                        List.of(new EngineEdition("fork", "Fork", version, List.of("fork-1"))),
                        spec.traits()))));
      }

      EngineResource stored = engine("toy-1.0.0").require();
      assertThat(stored.getSpec().editions())
          .map(EngineEdition::defaultVersion)
          .containsExactly(version);
      assertThat(stored.getSpec().traits()).isNotNull().isEqualTo(spec.traits());
    }
  }

  @Test
  void revertsChangesByOthers() {
    publisher.start();
    awaitEngines(BUNDLED);

    engine("toy-1.0.0")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"plugin\": {\"active\": false}}}");
    awaitEngines(BUNDLED);

    engine("toy-1.0.0").delete();
    awaitEngines(BUNDLED);
  }

  @Test
  void aNewLeaderWritesNothingThatIsUpToDate() {
    createRole();
    publisher.start();
    awaitEngines(BUNDLED);
    await().atMost(LIMIT).until(() -> !role().require().getRules().isEmpty());
    publisher.close();
    writes.clear();

    var engines = plugins.loadedVersions().stream().map(EngineSpecs::of).toList();
    try (var objects = new EngineObjects(client, () -> {})) {
      objects.sync(engines);
      objects.sync(engines);
    }
    new TopologyRole(client).sync(engines.stream().map(KnownEngine::spec).toList());

    assertThat(writes).isEmpty();
  }

  @Test
  void keepsTheRoleAtTheServedKindsAndNeverCreatesIt() throws IOException {
    new TopologyRole(client)
        .sync(
            plugins.loadedVersions().stream().map(EngineSpecs::of).map(KnownEngine::spec).toList());
    assertThat(writes).isEmpty();

    createRole();
    publisher.start();
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(role().require().getRules())
                .extracting(rule ->
                    "%s %s %s".formatted(rule.getApiGroups(), rule.getResources(), rule.getVerbs()))
                .containsExactly("[upm.syntropycloud.io] [toyreplications] [get, patch]"));

    install("1.1.0");
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(role().require().getRules()).isNullOrEmpty());
  }

  @Test
  void publishesOnceAMissingCrdIsInstalled() {
    var crd =
        cluster
            .client()
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .withName("engines." + Names.GROUP);
    crd.withTimeoutInMillis(LIMIT.toMillis()).delete();
    try {
      createRole();
      publisher.start();
      await().atMost(LIMIT).until(() -> !role().require().getRules().isEmpty());
    } finally {
      cluster
          .client()
          .apiextensions()
          .v1()
          .customResourceDefinitions()
          .load("../crds/engines.upm.syntropycloud.io.yaml")
          .fieldManager("upm-up")
          .serverSideApply();
    }

    awaitEngines(BUNDLED);
  }

  /** Activates a version that has a parameter, and no topology. */
  private void install(String version) throws IOException {
    Path zip = root.resolve("toy-%s.zip".formatted(version));
    ToyZip.sound("toy", version, "1").with("classes/toy-parameters", "pool=7").write(zip);
    plugins.install("toy", PluginInstallation.of(PluginArchive.read(zip), Map.of()));
  }

  private void awaitEngines(String... expected) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(cluster.client().resources(EngineResource.class).list().getItems())
                .extracting(engine ->
                    engine.getMetadata().getName()
                        + (engine.getSpec().plugin().active() ? " active" : "")
                        + (engine.getSpec().plugin().bundled() ? " bundled" : ""))
                .containsExactly(expected));
  }

  private Resource<EngineResource> engine(String name) {
    return cluster.client().resources(EngineResource.class).withName(name);
  }

  private Resource<ClusterRole> role() {
    return cluster.client().rbac().clusterRoles().withName(TopologyRole.NAME);
  }

  private void createRole() {
    cluster
        .client()
        .resource(
            new ClusterRoleBuilder()
                .withNewMetadata()
                .withName(TopologyRole.NAME)
                .endMetadata()
                .build())
        .serverSideApply();
  }

  private final class WriteRecorder implements Interceptor {
    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      if (!request.method().equals("GET")) {
        writes.add(request.method() + " " + request.uri().getPath());
      }
    }
  }

  @Test
  void theEngineObjectGivesTheSameManualAsThePlugin() {
    KnownEngine published = EngineSpecs.of(plugins.loadedVersions().getFirst());
    assertThat(EngineManual.of(published.spec(), published.traits().orElseThrow()))
        .isEqualTo(EngineManual.of(plugins.find("toy").orElseThrow()));
  }
}
