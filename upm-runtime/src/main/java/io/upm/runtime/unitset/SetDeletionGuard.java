package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.operations.operation.SetDeletion;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.kube.MetadataPatch;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.RefusableWrites;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Maintains a UnitSet's deletion protection and takes its final backup.
 *
 * <p>The chart's admission policies refuse to delete the PVCs and the namespace that are labelled
 * here. The set's finalizer is added before those labels and removed after them, so none outlives
 * the set.
 */
final class SetDeletionGuard {
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final RecentResults<Boolean> recent;

  SetDeletionGuard(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.recent = new RecentResults<>(clock, CHECK_INTERVAL);
  }

  /**
   * Updates the finalizer and the labels, also for an invalid or paused set. Returns a message for
   * each refused write.
   */
  List<String> reconcile(UnitSet set, List<Unit> units) {
    boolean needsFinalizer = set.getSpec().refusesDeletion() || set.getSpec().takesFinalBackup();
    boolean hasFinalizer = set.hasFinalizer(Names.FINALIZER_DELETION);
    if (!needsFinalizer && !hasFinalizer) {
      return List.of();
    }
    List<Object> inputs =
        List.of(
            set.getMetadata().getGeneration(),
            hasFinalizer,
            units.stream()
                .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
                .map(UnitStatus::persistentVolumeClaim)
                .toList());
    var writes = new RefusableWrites();
    if (recent.find(set, inputs).isEmpty()) {
      writes.run(
          "the deletion protection",
          () -> {
            if (!hasFinalizer) {
              editFinalizers(set, finalizers -> finalizers.add(Names.FINALIZER_DELETION));
            }
            updateLabels(set);
            if (!needsFinalizer) {
              editFinalizers(set, finalizers -> finalizers.remove(Names.FINALIZER_DELETION));
            }
            recent.put(set, inputs, true);
          });
    }
    return writes.failures();
  }

  /** Continues a set's deletion, and returns what it waits for. */
  Optional<String> finish(UnitSet set, Supplier<Optional<Backup>> finalBackup) {
    if (!set.hasFinalizer(Names.FINALIZER_DELETION)) {
      return Optional.empty();
    }
    // The deletion of the CRD bypasses admission.
    if (set.getSpec().refusesDeletion()) {
      return Optional.of(
          "The set has deletion protection. To delete it, run: "
              + SetDeletion.turnOff(set, "deletionProtection"));
    }
    updateLabels(set);
    if (set.getSpec().takesFinalBackup() && !namespaceOf(set).isMarkedForDeletion()) {
      Optional<String> awaited =
          finalBackup
              .get()
              .map(this::awaitBackup)
              .orElseGet(
                  () -> Optional.of("The final backup needs spec.backup and the engine's plugin."));
      if (awaited.isPresent()) {
        return Optional.of(
            "%s To delete the set without it, run: %s"
                .formatted(awaited.get(), SetDeletion.turnOff(set, "finalBackup")));
      }
    }
    deleteUnfinishedBackup(set);
    editFinalizers(set, finalizers -> finalizers.remove(Names.FINALIZER_DELETION));
    return Optional.empty();
  }

  /** It would otherwise back up the next set of this name, and pass for this one's last state. */
  private void deleteUnfinishedBackup(UnitSet set) {
    var backup =
        client
            .resources(Backup.class)
            .inNamespace(set.getMetadata().getNamespace())
            .withName(ResolvedBackup.finalBackupName(set));
    Backup live = backup.get();
    if (live != null && (live.getStatus() == null || !live.getStatus().finished())) {
      backup.delete();
    }
  }

  private Optional<String> awaitBackup(Backup desired) {
    String name = desired.getMetadata().getName();
    Backup live = client.resource(desired).get();
    BackupStatus status = (live == null ? client.resource(desired).create() : live).getStatus();
    if (status == null || !status.finished()) {
      return Optional.of(
          "The deletion waits for Backup %s: %s."
              .formatted(name, status == null ? "starting" : status.message()));
    }
    return status.phase() == BackupStatus.Phase.SUCCEEDED
        ? Optional.empty()
        : Optional.of(
            "The final Backup %s has failed: %s. Delete that Backup to try again."
                .formatted(name, Conditions.withoutPeriod(String.valueOf(status.message()))));
  }

  private void updateLabels(UnitSet set) {
    String name = set.getMetadata().getName();
    String label = Names.LABEL_PREFIX_PROTECTION + name;
    boolean isProtected = set.getSpec().refusesDeletion();
    var objects = new ArrayList<HasMetadata>(List.of(namespaceOf(set)));
    objects.addAll(
        client
            .persistentVolumeClaims()
            .inNamespace(set.getMetadata().getNamespace())
            .withLabel(Names.LABEL_SET, name)
            .list()
            .getItems());
    for (HasMetadata object : objects) {
      if (object.getMetadata().getLabels().containsKey(label) != isProtected) {
        MetadataPatch.merge(
            client,
            object,
            Map.of(
                "labels",
                JsonNodeFactory.instance.objectNode().put(label, isProtected ? "true" : null)));
      }
    }
  }

  private Namespace namespaceOf(UnitSet set) {
    return client.namespaces().withName(set.getMetadata().getNamespace()).require();
  }

  private void editFinalizers(UnitSet set, Consumer<List<String>> change) {
    var finalizers = new ArrayList<>(set.getFinalizers());
    change.accept(finalizers);
    MetadataPatch.merge(
        client,
        set,
        Map.of(
            "resourceVersion", set.getMetadata().getResourceVersion(), "finalizers", finalizers));
  }
}
