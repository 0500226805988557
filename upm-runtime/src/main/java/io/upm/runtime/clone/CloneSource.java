package io.upm.runtime.clone;

import io.upm.api.Backup;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneStatus;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.api.RestoreFromSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.planner.CloneObstacle;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ClonedServer;
import java.util.List;
import java.util.Optional;

/**
 * The set that a Clone copies, as it was observed.
 *
 * @param asClone the Clone that owns it
 * @param backups its own, without those of an earlier database with its name
 */
record CloneSource(
    UnitSet set,
    Optional<Clone> asClone,
    Engine engine,
    List<Unit> units,
    List<Backup> backups,
    SnapshotSupport snapshots) {
  String name() {
    return set.getMetadata().getName();
  }

  /** Whether its data were masked, and are not being replaced. */
  boolean isMasked() {
    return asClone
        .map(Clone::getStatus)
        .map(CloneStatus::data)
        .filter(CopiedData::masked)
        .isPresent();
  }

  /** Whether a Clone of another namespace may copy it. */
  static boolean allows(Optional<Clone> source, String namespace) {
    return source
        .filter(one ->
            one.getSpec().mask() != null && one.getSpec().allowedNamespaces().contains(namespace))
        .isPresent();
  }

  boolean isRunning() {
    return set.getStatus() != null && set.getStatus().readyUnits() > 0;
  }

  /**
   * Returns the restore action of the backups in a bucket, if the engine can replace data with it.
   */
  Optional<String> restoreAction() {
    return Optional.of(RestoreFromSpec.defaultAction(engine.restorers().keySet()))
        .filter(action -> engine.actionParameters(action).contains(ActionDescriptor.OVERWRITE));
  }

  /** Returns why it can't be cloned in any way. */
  Optional<String> obstacle(CloneSpec spec) {
    String engineName = engine.descriptor().displayName();
    if (restoreAction().isEmpty()) {
      return Optional.of("The plugin for %s can't create clones.".formatted(engineName));
    }
    if (spec.mask() != null
        && !engine.actionParameters(restoreAction().get()).contains(ClonedServer.MASK)) {
      return Optional.of("The plugin for %s can't mask data.".formatted(engineName));
    }
    return CloneObstacle.ofMovedWrites(set);
  }

  /** Returns the Backups in the set's own store. */
  StoredSet catalog() {
    String store = Optional.ofNullable(set.getSpec().backup()).map(SetBackupSpec::store).orElse("");
    return CatalogCodec.fromObjects(
        set.getMetadata().getNamespace(),
        name(),
        backups.stream().filter(one -> store.equals(one.getSpec().store())).toList(),
        units);
  }

  /** Whether a restore can replay logs after its backups. */
  boolean archivesLogs() {
    return Optional.ofNullable(set.getSpec().backup())
            .filter(SetBackupSpec::archivesLogs)
            .isPresent()
        && restoreAction()
            .filter(action -> engine.actionParameters(action).contains("until"))
            .isPresent();
  }
}
