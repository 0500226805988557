package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.BackupStoreSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.UnitSetRole;
import io.upm.records.standby.FollowedSource;
import java.util.List;
import java.util.Optional;

/** Plans a {@link StandbySwitchover} between two clusters: a check, and a patch for each set. */
public record StandbyPlanner(Side source, Side standby) {
  /**
   * One of the two sets.
   *
   * @param label names it in messages, with its place
   */
  public record Side(NamespaceReader cluster, UnitSet set, BackupStoreSpec store, String label) {
    public String folder() {
      return StandbyOfSpec.folderOf(store, set);
    }
  }

  public StandbySwitchover switchover() {
    return new StandbySwitchover(source.set(), source.folder(), standby.set(), standby.folder());
  }

  /** Checks what a new request needs, so that both sets end up ready. It has no writes. */
  public OperationPlan check() {
    requireNoObstacle();
    Optional<Boolean> hasKey =
        NamespaceReader.ifReadable(
            () -> source.cluster().canDecrypt(source.store(), standby.cluster(), standby.store()));
    return checkPatchable()
        .refuseIf(
            StandbySwitchover.isStandby(source.set())
                && !StandbySwitchover.isOrBecomesStandby(standby.set()),
            "%s is the primary already, and %s is its standby."
                .formatted(standby.label(), source.label()))
        .refuseIf(
            hasKey.isEmpty(),
            "You may not read the backup stores' Secrets, so it is unknown whether %s has the encryption key to follow %s afterwards."
                .formatted(source.label(), standby.label()))
        .refuseIf(
            !hasKey.orElse(true),
            "%s could not follow %s afterwards, because its backup store lacks that set's encryption key. Add the key to the store's Secret, as encryptionKey.1."
                .formatted(source.label(), standby.label()));
  }

  /** Plans the source's patch, with the address from which it streams afterwards. */
  public OperationPlan demotion(Optional<String> address) {
    OperationPlan plan =
        checkPatchable()
            .write(ObjectWrite.merge(source.set(), switchover().sourcePatch(address)))
            .warn(
                "All clients are disconnected. To write, they must then connect to %s, with its CA certificate."
                    .formatted(standby.label()))
            .warn(
                "While there are rows in unlogged tables or logical replication slots, the source stays the primary, unless its annotation upm.io/omit names unlogged-rows or logical-slots.")
            .warn(
                "Any other standby stops following until its spec.standbyOf names the new primary.");
    NamespaceReader.ifReadable(new SwitchoverPasswords(source, standby)::warnings)
        .orElse(
            List.of(
                "The users' Secrets can't be read, so it is unknown whether their passwords change."))
        .forEach(plan::warn);
    return plan;
  }

  /** Plans the standby's patch. */
  public OperationPlan promotion() {
    OperationPlan plan = checkPatchable();
    NamespaceReader.ifReadable(this::followedSources).orElse(List.of()).stream()
        .flatMap(followed -> followed.differingParameters().stream())
        .findFirst()
        .ifPresent(plan::warn);
    Optional.ofNullable(standby.set().getSpec().standbyOf())
        .map(StandbyOfSpec::delay)
        .map(
            "The standby first applies the commits that its delay of %s holds back. The new standby has no delay."
                ::formatted)
        .ifPresent(plan::warn);
    new UnitSetRole(standby.set())
        .limit()
        .map(
            "The standby is held (%s). A switchover ends that, and first applies every commit of the source."
                ::formatted)
        .ifPresent(plan::warn);
    return plan.write(ObjectWrite.merge(standby.set(), StandbySwitchover.standbyPatch()));
  }

  private OperationPlan checkPatchable() {
    var plan = new OperationPlan();
    for (Side side : List.of(source, standby)) {
      GitOpsTools.managing(new JsonMapper().valueToTree(side.set()))
          .map(tool ->
              "%s manages %s, and would revert the switchover. Commit it instead: remove spec.standbyOf from %s, and set spec.standbyOf.source of %s to %s"
                  .formatted(tool, side.label(), standby.label(), source.label(), standby.folder()))
          .ifPresent(message -> plan.refuse(OperationPlan.Reason.MANAGED_EXTERNALLY, message));
      UnitSetSpec spec = side.set().getSpec();
      plan.refuseIf(
          spec.pause() || spec.hibernate(),
          "%s can't change its role while it is %s it first."
              .formatted(side.label(), spec.pause() ? "paused. Resume" : "hibernated. Start"));
    }
    if (switchover().isRequested()) {
      return plan;
    }
    boolean follows =
        StandbySwitchover.isOrBecomesStandby(standby.set())
            && !new UnitSetRole(standby.set()).isOrBecomesDetached()
            && followsSource();
    // After the first patch, one missed probe must not leave the request half made.
    if (!follows
        || !StandbySwitchover.names(source.set(), standby.folder())
        || StandbySwitchover.isStandby(source.set())) {
      requireNoObstacle();
    }
    return plan.refuseIf(
        !follows,
        "%s doesn't follow %s. Set its spec.standbyOf.source to %s"
            .formatted(standby.label(), source.label(), source.folder()));
  }

  /** Only the units know their source once the standby is patched. */
  private boolean followsSource() {
    if (standby.set().getSpec().standbyOf() != null) {
      return StandbySwitchover.names(standby.set(), source.folder());
    }
    return followedSources().stream().anyMatch(one -> source.folder().equals(one.folder()));
  }

  private List<FollowedSource> followedSources() {
    return new ClusterReader(standby.cluster().client())
            .read(standby.cluster().namespace(), standby.set().getMetadata().getName())
            .topologies()
            .stream()
            .map(topology ->
                standby
                    .cluster()
                    .client()
                    .getKubernetesSerialization()
                    .convertValue(topology, JsonNode.class)
                    .at("/status/topology"))
            .flatMap(units -> StandbySwitchover.followedSources(units).stream())
            .toList();
  }

  private void requireNoObstacle() {
    switchover()
        .obstacle()
        .ifPresent(obstacle -> {
          throw new ViewException(ViewException.Kind.REFUSED, obstacle);
        });
  }
}
