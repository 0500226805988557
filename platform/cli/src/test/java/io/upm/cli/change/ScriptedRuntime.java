package io.upm.cli.change;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Backup;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UpgradeRequest;
import io.upm.runtime.testing.TestCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Answers in the runtime's place for sets of one unit, because an upgrade check needs a node. Each
 * check, rollout and Backup succeeds at once, unless the test says otherwise.
 */
final class ScriptedRuntime implements AutoCloseable {
  static final String FIRST_VERSION = "1.2.3";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String CONDITION =
      "{type: %s, status: '%s', reason: %s, message: %s, lastTransitionTime: '2020-01-01T00:00:00Z'}";
  private static final String READY = CONDITION.formatted("Ready", "True", "AllReady", "ready");

  /** The fields of {@code status.upgradeCheck}, by set. */
  final Map<String, String> checks = new ConcurrentHashMap<>();

  /** The sets whose new version is rolled back, and whose Backups fail. */
  final Set<String> broken = ConcurrentHashMap.newKeySet();

  /** The sets whose new version awaits a maintenance window. */
  final Set<String> deferred = ConcurrentHashMap.newKeySet();

  /** The sets whose server keeps restarting with the new version. */
  final Set<String> crashing = ConcurrentHashMap.newKeySet();

  private final TestCluster cluster;
  private final Map<String, String> answered = new ConcurrentHashMap<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final ScheduledFuture<?> rounds;
  private int crashes;

  ScriptedRuntime(TestCluster cluster) {
    this.cluster = cluster;
    this.rounds = thread.scheduleWithFixedDelay(this::reconcile, 0, 200, TimeUnit.MILLISECONDS);
  }

  /** Creates a ready set, with changes as in {@link TestManifests#set}. */
  synchronized void create(String name, List<String> changes) {
    cluster.apply(name, changes.toArray(String[]::new));
    cluster.applyUnit(name + "-0");
    patch(
        unit(name),
        "{metadata: {labels: {%s: %s, %s: '0'}}}"
            .formatted(Names.LABEL_SET, name, Names.LABEL_ORDINAL));
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(name + "-0")
            .addToLabels(Names.LABEL_SET, name)
            .endMetadata()
            .withNewSpec()
            .withNodeSelector(Map.of("upm.test/nowhere", "true"))
            .addNewContainer()
            .withName("acme")
            .withImage("acme:1.2.3")
            .endContainer()
            .endSpec()
            .build();
    cluster.client().resource(pod).inNamespace(cluster.namespace()).create();
    reconcile(cluster.set(name).require());
  }

  private synchronized void reconcile() {
    cluster.all(UnitSet.class).forEach(this::reconcile);
    for (Backup backup : cluster.all(Backup.class)) {
      if (backup.getStatus() == null) {
        patchStatus(
            cluster.client().resource(backup),
            broken.contains(backup.getSpec().unitSet())
                ? "phase: Failed, message: the bucket is full"
                : "phase: Succeeded, message: complete, storedBytes: 9, location: 's3://b/one'");
      }
    }
  }

  private void reconcile(UnitSet set) {
    String name = set.getMetadata().getName();
    boolean isNew = !set.getSpec().version().equals(FIRST_VERSION);
    boolean fails = isNew && broken.contains(name);
    boolean waits = isNew && deferred.contains(name);
    boolean restarts = isNew && crashing.contains(name);
    String state = List.of(set.getMetadata().getResourceVersion(), fails, waits).toString();
    if (state.equals(answered.put(name, state)) && !restarts) {
      return;
    }
    rollOut(
        set, fails || waits ? FIRST_VERSION : set.getSpec().version(), restarts ? ++crashes : 0);
    String other =
        fails
            ? CONDITION.formatted("Degraded", "True", "RolledBack", "the server exited")
            : CONDITION.formatted("Progressing", "False", waits ? "Deferred" : "Settled", "Sunday");
    Optional<String> check =
        UpgradeRequest.of(set)
            .map(request ->
                ", upgradeCheck: {version: %s, request: '%s', %s}"
                    .formatted(
                        request.version(),
                        request.id(),
                        checks.getOrDefault(name, "phase: Passed")));
    patchStatus(
        cluster.set(name),
        "observedGeneration: %d, units: 1, readyUnits: 1, conditions: [%s, %s]%s"
            .formatted(set.getMetadata().getGeneration(), READY, other, check.orElse("")));
  }

  private void rollOut(UnitSet set, String version, int engineStarts) {
    String name = set.getMetadata().getName();
    String restart = set.getMetadata().getAnnotations().get(Names.ANNOTATION_RESTART);
    if (restart != null) {
      String annotation =
          "{metadata: {annotations: {%s: '%s'}}}".formatted(Names.ANNOTATION_RESTART, restart);
      patch(unit(name), "{spec: {template: %s}}".formatted(annotation));
      patch(
          cluster.client().pods().inNamespace(cluster.namespace()).withName(name + "-0"),
          annotation);
    }
    Unit unit =
        patch(
            unit(name),
            "{metadata: {annotations: {%s: %s}}}"
                .formatted(Names.ANNOTATION_ENGINE_VERSION, version));
    patchStatus(
        unit(name),
        "observedGeneration: %d, phase: Ready, engineStarts: %d, conditions: [%s, %s]"
            .formatted(
                unit.getMetadata().getGeneration(),
                engineStarts,
                READY,
                CONDITION.formatted("Updated", "True", "UpToDate", "updated")));
  }

  private Resource<Unit> unit(String set) {
    return cluster
        .client()
        .resources(Unit.class)
        .inNamespace(cluster.namespace())
        .withName(set + "-0");
  }

  static <T extends HasMetadata> T patch(Resource<T> object, String yaml) {
    return object.patch(MERGE, TestManifests.tree(yaml).toString());
  }

  private static void patchStatus(Resource<?> object, String fields) {
    object
        .subresource("status")
        .patch(MERGE, TestManifests.tree("{status: {%s}}".formatted(fields)).toString());
  }

  @Override
  public void close() {
    boolean hasFailed = rounds.isDone();
    thread.close();
    if (hasFailed) {
      throw new AssertionError(rounds.exceptionNow());
    }
  }
}
