package io.upm.runtime.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BackupSchedule;
import io.upm.api.Owners;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.topology.standby.StandbyRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Creates, updates and deletes the BackupSchedules that a UnitSet's {@code spec.backup} stands for.
 */
public final class SetSchedules {
  private final KubernetesClient client;
  private final Applier applier;

  public SetSchedules(KubernetesClient client, String fieldManager) {
    this.client = client;
    this.applier = new Applier(client, fieldManager);
  }

  /**
   * Reconciles the schedules of a valid set.
   *
   * @param cached the schedules that have the set's label
   * @param rolledOut whether all units are ready and run the current spec
   * @return a message for each failure
   */
  public List<String> reconcile(
      UnitSet set,
      Engine engine,
      ResolvedBackup backup,
      StandbyRole role,
      List<BackupSchedule> cached,
      BooleanSupplier rolledOut) {
    Map<String, BackupSchedule> live =
        cached.stream()
            .filter(one -> Owners.controls(set, one))
            .collect(
                Collectors.toMap(
                    one -> one.getMetadata().getName(), one -> one, (one, _) -> one, HashMap::new));
    List<BackupSchedule> desired =
        SetBackupPlan.of(set.getSpec(), engine)
            .map(plan -> plan.inRole(role))
            .flatMap(plan ->
                backup
                    .store()
                    .map(store -> plan.schedules(set, store, live, rolledOut.getAsBoolean())))
            .orElse(List.of());
    var writes = new RefusableWrites();
    for (BackupSchedule schedule : desired) {
      String name = schedule.getMetadata().getName();
      BackupSchedule existing = live.remove(name);
      writes.run(
          "the BackupSchedule \"%s\"".formatted(name), () -> applier.apply(schedule, existing));
    }
    live.values().forEach(surplus -> client.resource(surplus).delete());
    return writes.failures();
  }
}
