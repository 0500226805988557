package io.upm.hub.engines.set;

import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.SetBackupSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.fleet.UserCluster;
import java.util.Map;
import java.util.Optional;

/** A BackupStore, as the place where a UnitSet keeps its backups and logs. */
public record SetStore(UserCluster cluster, String project, BackupStoreSpec spec) {

  /** Returns the store of a set's {@code spec.backup}. */
  public static Optional<SetStore> find(RequestedSet set) {
    return Optional.ofNullable(set.spec().backup())
        .flatMap(backup -> set.cluster().find(BackupStore.class, set.project(), backup.store()))
        .map(store -> new SetStore(set.cluster(), set.project(), store.effectiveSpec()));
  }

  public static SetStore require(RequestedSet set) {
    return require(
        set.cluster(),
        set.project(),
        Optional.ofNullable(set.spec().backup())
            .map(SetBackupSpec::store)
            .orElseThrow(() -> ApiProblem.conflict(set.name() + " has no scheduled backups.")));
  }

  public static SetStore require(UserCluster cluster, String project, String name) {
    return new SetStore(
        cluster, project, cluster.require(BackupStore.class, project, name).effectiveSpec());
  }

  /** Returns the folder by which a standby names this set. */
  public String folderOf(RequestedSet set) {
    return StandbyOfSpec.folderOf(spec, set.set());
  }

  /**
   * Whether this store can decrypt what another one writes now. Needs the right to read Secrets.
   */
  public boolean hasCurrentKeyOf(SetStore other) {
    return cluster
        .reader(project)
        .canDecrypt(spec, other.cluster.reader(other.project), other.spec);
  }

  /** Whether this store can also decrypt what another one wrote before a key rotation. */
  public boolean hasAllKeysOf(SetStore other) {
    return keys().values().containsAll(other.keys().values());
  }

  private Map<String, String> keys() {
    return cluster.reader(project).encryptionKeys(spec);
  }
}
