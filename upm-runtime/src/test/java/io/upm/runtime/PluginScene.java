package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.api.Conditions;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Phase;
import io.upm.api.PluginPackageStatus.Rollout;
import io.upm.api.PluginPackageStatus.RolloutPhase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.api.RolloutSpec;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.ToyZip;
import io.upm.runtime.plugin.PluginSettings;
import io.upm.runtime.plugin.source.PluginTrust;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A namespace with a runtime that watches Plugin objects, and one Plugin at a time. */
final class PluginScene implements AutoCloseable {
  private final TestCluster cluster = TestCluster.open();
  private final Path root;
  private final String engine;
  private String id;
  private int objects;
  private @Nullable RunningPlugins runtime;

  /**
   * Creates the scene without starting a runtime.
   *
   * @param root the folder for the zips and for everything that the runtime writes
   * @param engine the engine that the plugin serves
   */
  PluginScene(Path root, String engine) throws IOException {
    this.root = root;
    this.engine = engine;
    this.id = engine + "-" + cluster.namespace();
  }

  /** Writes these versions of the toy plugin, and starts a runtime. */
  static PluginScene ofToy(Path root, String... versions) throws IOException, InterruptedException {
    var scene = new PluginScene(root, "toy");
    for (String version : versions) {
      scene.zip(version, "1 2");
    }
    scene.start();
    return scene;
  }

  TestCluster cluster() {
    return cluster;
  }

  RunningPlugins runtime() {
    return Objects.requireNonNull(runtime);
  }

  String id() {
    return id;
  }

  void start() throws InterruptedException {
    start(PluginTrust.DEFAULT);
  }

  void start(PluginTrust trust) throws InterruptedException {
    runtime = new RunningPlugins(cluster, root, settings(root, trust));
  }

  /** Returns the settings of a runtime replica that writes to the given folder. */
  PluginSettings settings(Path folder, PluginTrust trust) {
    return new PluginSettings(
        cluster.namespace(), folder.resolve("cache"), folder.resolve("trial"), trust);
  }

  void stop() {
    if (runtime != null) {
      runtime.close();
      runtime = null;
      // A runtime that stops in its first second may not release the Lease, which would delay the
      // next one.
      cluster.client().leases().inNamespace(cluster.namespace()).delete();
    }
  }

  /** Deletes the UnitSets and the Plugin, and switches to a new plugin id. */
  void next() {
    cluster.all(UnitSet.class).forEach(set -> cluster.remove(UnitSet.class, name(set)));
    object().delete();
    await().atMost(SOON).until(() -> object().get() == null && serving().isEmpty());
    objects++;
    id = "%s-%s-%d".formatted(engine, cluster.namespace(), objects);
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  @Override
  public void close() {
    stop();
    object().delete();
    cluster.close();
  }

  /** Writes a valid toy plugin that serves these major versions. */
  void zip(String version, String majors) throws IOException {
    ToyZip.sound(id, version, majors).write(file(version));
  }

  Path file(String version) {
    return root.resolve("source").resolve("%s-%s.zip".formatted(engine, version));
  }

  /** Returns the URL template of {@link #file}. */
  String source() {
    return "file://" + root.resolve("source") + "/" + engine + "-{version}.zip";
  }

  PluginPackageSpec spec(String version, @Nullable RolloutSpec rollout) {
    return new PluginPackageSpec(source(), version, null, null, null, Map.of(), null, rollout);
  }

  void install(String version) {
    apply(spec(version, null));
  }

  void apply(PluginPackageSpec spec) {
    var plugin = new Plugin();
    plugin.setMetadata(new ObjectMetaBuilder().withName(id).build());
    plugin.setSpec(spec);
    cluster.client().resource(plugin).forceConflicts().fieldManager("user").serverSideApply();
  }

  Resource<Plugin> object() {
    return cluster.client().resources(Plugin.class).withName(id);
  }

  Plugin live() {
    return object().require();
  }

  PluginPackageStatus status() {
    return live().getStatus();
  }

  /** Returns the runtime's active plugin version. */
  Optional<String> serving() {
    return runtime().plugins().find(engine).map(Engine::plugin).map(key -> key.version());
  }

  VersionStatus entry(String version) {
    return status().versions().stream()
        .filter(one -> one.version().equals(version))
        .findFirst()
        .orElseThrow();
  }

  Phase phase(String version) {
    return entry(version).phase();
  }

  Rollout rollout() {
    return Objects.requireNonNull(status().rollout());
  }

  void awaitServing(String version) {
    awaitReady("True", "Serving", version);
    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          assertThat(serving()).contains(version);
          assertThat(phase(version)).isEqualTo(Phase.ACTIVE);
        });
    assertThat(status().version()).isEqualTo(version);
  }

  void awaitReady(String status, String reason, String... words) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          Plugin plugin = live();
          PluginPackageStatus now = plugin.getStatus();
          assertThat(now).isNotNull();
          assertThat(now.observedGeneration()).isEqualTo(plugin.getMetadata().getGeneration());
          var ready = Conditions.find(now.conditions(), "Ready").orElseThrow();
          assertThat(ready.getReason()).as(ready.getMessage()).isEqualTo(reason);
          assertThat(ready.getStatus()).isEqualTo(status);
          assertThat(ready.getMessage()).contains(words);
        });
  }

  void awaitRollout(RolloutPhase phase) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> {
          Plugin plugin = live();
          Rollout rollout = plugin.getStatus().rollout();
          assertThat(rollout == null ? "none" : rollout.version())
              .isEqualTo(plugin.getSpec().version());
          assertThat(rollout == null ? null : rollout.phase()).isEqualTo(phase);
        });
  }

  void awaitPhase(String version, Phase phase) {
    await().atMost(SOON).untilAsserted(() -> assertThat(phase(version)).isEqualTo(phase));
  }

  /** Returns the reasons of the Plugin's Events. */
  List<String> events() {
    return cluster.client().v1().events().inNamespace("default").list().getItems().stream()
        .filter(event -> id.equals(event.getInvolvedObject().getName()))
        .map(event -> event.getReason())
        .toList();
  }

  void awaitReadySets(int sets) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(cluster.all(UnitSet.class).stream().filter(PluginScene::isReady))
                .hasSize(sets));
  }

  private static boolean isReady(UnitSet set) {
    return set.getStatus() != null && Conditions.isTrue(set.getStatus().conditions(), "Ready");
  }

  Map<String, String> podUids() {
    return cluster.all(Pod.class).stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(), pod -> pod.getMetadata().getUid()));
  }

  /** Returns each Pod's UID and resource version by name, to detect replacements and updates. */
  Map<String, String> pods() {
    return byName(
        Pod.class, pod -> pod.getMetadata().getUid() + pod.getMetadata().getResourceVersion());
  }

  /** Returns the status and last transition time of each set's Ready condition. */
  Map<String, String> readySince() {
    return byName(
        UnitSet.class,
        set ->
            Conditions.find(set.getStatus().conditions(), "Ready")
                .map(ready -> ready.getStatus() + ready.getLastTransitionTime())
                .orElse("never"));
  }

  private <T extends HasMetadata> Map<String, String> byName(
      Class<T> kind, Function<T, String> value) {
    return cluster.all(kind).stream()
        .collect(Collectors.toMap(PluginScene::name, value, (a, b) -> a, TreeMap::new));
  }

  /**
   * Returns {@link #pods} once it is stable. A set is Ready shortly before its Pods have all
   * labels.
   */
  Map<String, String> settledPods() {
    var seen = new TreeMap<String, String>();
    await()
        .during(ControllerScene.QUIET)
        .atMost(SOON)
        .until(() -> {
          Map<String, String> now = pods();
          boolean same = now.equals(seen);
          seen.clear();
          seen.putAll(now);
          return same;
        });
    return seen;
  }
}
