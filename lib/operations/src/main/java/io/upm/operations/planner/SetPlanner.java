package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.ClaimRetentionSpec;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UpdateStrategySpec;
import io.upm.operations.NamespaceReader;
import io.upm.operations.Snapshot;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.SetDeletion;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.UndrainedSet;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.StatusAssembly;
import io.upm.operations.status.UnitSetRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Plans a change of an existing UnitSet's spec, or its deletion. */
public record SetPlanner(
    NamespaceReader cluster, UnitSet set, Function<UnitSet, Optional<KnownEngine>> engines) {
  public OperationPlan edit(Consumer<SetEdit> change) {
    var edit = new SetEdit(set);
    change.accept(edit);
    return patch(edit.patch());
  }

  /** Plans a merge patch. That of a proxy goes to its database, as {@link SetEdit} explains. */
  public OperationPlan patch(JsonNode patch) {
    Optional<UnitSet> database =
        SetEdit.databaseOf(set).map(name -> cluster.require(UnitSet.class, name));
    ObjectWrite write = ObjectWrite.merge(database.orElse(set), patch);
    var plan = new OperationPlan().write(write);
    String path = database.isPresent() ? "/spec/proxy" : "/spec";
    JsonNode spec = write.after().at(path);
    new StorageClassChecks(cluster)
        .impossibleGrowth(name(), write.before().at(path), spec)
        .ifPresent(cause ->
            plan.refuse(
                OperationPlan.Reason.STATE,
                cause + " To move the data to larger volumes, also choose another class."));
    boolean restartsForParameters =
        UpdateStrategySpec.orDefault(set.effectiveSpec().updateStrategy()).restartsForParameters();
    Optional<String> restartParameters = restartParameters(patch.at(path + "/parameters"));
    restartParameters
        .filter(_ -> !restartsForParameters)
        .map("These parameters take effect only after a restart: %s."::formatted)
        .ifPresent(plan::warn);
    if (changesPods(write.before().at(path), spec)
        || (restartsForParameters && restartParameters.isPresent())) {
      blockedCommitsWarning().ifPresent(plan::warn);
    }
    if (spec.path("units").asInt(Integer.MAX_VALUE) < set.getSpec().units()) {
      if (spec.at("/persistentVolumeClaimRetentionPolicy/whenScaled")
          .asText(whenScaled())
          .equals("Delete")) {
        plan.warn("The volumes of the removed units are deleted.").losesDataOf(name());
      } else {
        plan.warn("The volumes of the removed units are kept.");
      }
    }
    if (!patch.path("spec").has("pause") && !patch.path("spec").has("hibernate")) {
      List<Unit> units = cluster.list(Unit.class, Map.of(Names.LABEL_SET, write.name()));
      SetChangeProgress.holdsChanges(database.orElse(set), units)
          .ifPresent(hold -> plan.warn(hold.cause(), hold.command()));
    }
    return plan;
  }

  /** These are the fields that commands change. The runtime's plan covers all others. */
  private static boolean changesPods(JsonNode before, JsonNode after) {
    return Stream.of("version", "image", "resources")
        .anyMatch(field -> !before.path(field).equals(after.path(field)));
  }

  /** Returns the warning for a rolling update, if commits would wait during it. */
  Optional<String> blockedCommitsWarning() {
    return Optional.of(set)
        .filter(_ -> set.getSpec().units() > 1)
        .flatMap(_ ->
            NamespaceReader.ifReadable(
                () -> new ClusterReader(cluster.client()).read(cluster.namespace(), name())))
        .map(snapshot -> Target.of(snapshot, cluster.namespace(), name(), /* whole= */ true))
        .flatMap(target ->
            target
                .blockedCommits()
                .warning(
                    target.units().stream().map(unit -> unit.getMetadata().getName()).toList(),
                    target.source()));
  }

  /** Lists the changed parameters that need a restart. */
  private Optional<String> restartParameters(JsonNode parameters) {
    if (parameters.isEmpty()) {
      return Optional.empty();
    }
    List<String> changed =
        parameters.propertyStream().map(Map.Entry::getKey).map(SetEdit::parameterKey).toList();
    return engines.apply(set).stream()
        .flatMap(known -> known.parametersOf(set.effectiveSpec()).stream())
        .filter(one -> one.impact().equals("restart"))
        .map(EngineSpec.Parameter::name)
        .filter(name -> changed.contains(SetEdit.parameterKey(name)))
        .distinct()
        .reduce((first, next) -> first + ", " + next);
  }

  private String whenScaled() {
    return ClaimRetentionSpec.orDefault(set.effectiveSpec().persistentVolumeClaimRetentionPolicy())
            .deletesWhenScaled()
        ? "Delete"
        : "Retain";
  }

  /**
   * Plans the deletion. Other sets are unlinked first, and the Secret with the passwords goes last.
   *
   * @param secrets finds a Secret of the set's namespace, if the user may read it
   * @param inventory receives the lists of what is deleted and kept
   */
  public OperationPlan delete(
      Snapshot snapshot,
      boolean deleteVolumes,
      Function<String, Optional<Secret>> secrets,
      Consumer<SetDeletion> inventory) {
    Optional<String> database = SetEdit.databaseOf(set);
    if (database.isPresent()) {
      return edit(SetEdit::removeProxy)
          .warn(
              "This removes spec.proxy from %s, and disconnects the proxy's clients. The database keeps its data."
                  .formatted(database.get()));
    }
    List<UnitSet> others =
        cluster.list(UnitSet.class, Map.of()).stream()
            .filter(other ->
                !other.getMetadata().getName().equals(name()) && !Owners.controls(set, other))
            .toList();
    var plan = new OperationPlan();
    new RelatedSets(cluster, set, others, engines).planUnlinking(plan);
    plan.write(ObjectWrite.delete(set));
    StatusAssembly.upgradeCopyWarning(set).ifPresent(plan::warn);
    StatusAssembly.onlineUpgradeWarning(snapshot)
        .ifPresent(running ->
            plan.refuse(
                OperationPlan.Reason.STATE,
                running + " Its copy needs this set's Services and Secrets."));
    new UnitSetRole(set).deletionWarning().ifPresent(plan::warn);
    ClonePlanner.warnOfClones(cluster, name(), plan);
    UndrainedSet.check(cluster.client(), snapshot, deleteVolumes).ifPresent(plan::warn);
    SetDeletion deletion =
        SetDeletion.of(
            snapshot,
            others,
            cluster.pvcsOf(name()),
            deleteVolumes,
            LogFlush.obstacleBeforeDeletion(set),
            secrets);
    inventory.accept(deletion);
    for (String pvc : deletion.pvcs()) {
      plan.write(ObjectWrite.delete(PersistentVolumeClaim.class, cluster.namespace(), pvc));
    }
    deletion
        .passwords()
        .ifPresent(
            secret -> plan.write(ObjectWrite.delete(Secret.class, cluster.namespace(), secret)));
    return deletion.losesData() ? plan.losesDataOf(name()) : plan;
  }

  private String name() {
    return set.getMetadata().getName();
  }
}
