package io.upm.hub.engines.standby;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStore;
import io.upm.hub.fleet.ManifestText;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.view.operation.StandbySwitchover;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The two sets of a planned switchover. The hub only patches their specs, one at a time. Their
 * agents agree on the handover through the bucket, so it needs no hub once both are patched.
 *
 * @param source the set that is, or was, the primary
 */
public record SwitchoverPair(
    RequestedSet source, RequestedSet standby, SetStore sourceStore, SetStore standbyStore) {
  /**
   * The schema SwitchoverProgress of the API.
   *
   * @param promoted whether the sets have exchanged their roles
   * @param done whether both are ready, too
   */
  public record Progress(boolean promoted, boolean done, boolean failed, String message) {}

  public static SwitchoverPair of(RequestedSet source, RequestedSet standby) {
    return new SwitchoverPair(source, standby, SetStore.require(source), SetStore.require(standby));
  }

  private StandbySwitchover switchover() {
    return new StandbySwitchover(
        source.set(), sourceStore.folderOf(source), standby.set(), standbyStore.folderOf(standby));
  }

  private boolean sourceNamesStandby() {
    return source.desiredSource().equals(Optional.of(standbyStore.folderOf(standby)));
  }

  private boolean isRequested() {
    return sourceNamesStandby() && standby.desiredSource().isEmpty();
  }

  /** Checks what a new request needs, so that both sets end up ready. */
  void requireRequestable() {
    if (progress().promoted()) {
      throw ApiProblem.conflict(
          "%s is the primary already, and %s is its standby."
              .formatted(standby.qualifiedName(), source.qualifiedName()));
    }
    requirePatchable();
    requireNoObstacle();
    if (!sourceStore.hasCurrentKeyOf(standbyStore)) {
      throw ApiProblem.conflict(
          "%s could not follow %s afterwards, because its backup store lacks that set's encryption key. Add the key to the store's Secret, as encryptionKey.1."
              .formatted(source.qualifiedName(), standby.qualifiedName()));
    }
  }

  private void requireNoObstacle() {
    switchover()
        .obstacle()
        .ifPresent(obstacle -> {
          throw ApiProblem.conflict(obstacle);
        });
  }

  private void requirePatchable() {
    requireUncontrolled(source);
    requireUncontrolled(standby);
    if (isRequested()) {
      return;
    }
    String folder = sourceStore.folderOf(source);
    boolean follows = StandbyStatus.read(standby).followedFolder().equals(Optional.of(folder));
    // After the first patch, one missed probe must not leave the request half made.
    if (follows && sourceNamesStandby() && !StandbySwitchover.isStandby(source.set())) {
      return;
    }
    requireNoObstacle();
    if (!follows) {
      throw ApiProblem.conflict(
          "%s doesn't follow %s. Set its spec.standbyOf.source to %s"
              .formatted(standby.qualifiedName(), source.qualifiedName(), folder));
    }
  }

  private static void requireUncontrolled(RequestedSet set) {
    ManifestText.gitOpsTool(UserCluster.toJson(set.set()))
        .ifPresent(tool -> {
          throw new ApiProblem(
              ApiProblem.Reason.MANAGED_EXTERNALLY,
              "%s manages %s, and would revert the switchover. Commit it instead: remove spec.standbyOf from the standby, and add it to the source."
                  .formatted(tool, set.qualifiedName()));
        });
    if (set.spec().pause() || set.spec().hibernate()) {
      throw ApiProblem.conflict(
          "%s can't change its role while it is %s it first."
              .formatted(
                  set.qualifiedName(),
                  set.spec().pause() ? "paused. Resume" : "hibernated. Start"));
    }
  }

  /**
   * Plans the source's patch.
   *
   * @param address where it streams from afterwards
   */
  PlannedChange demotion(Optional<String> address) {
    requirePatchable();
    ObjectNode patch = switchover().sourcePatch(address);
    // An abandoned request may have left the address of another standby.
    if (source.desiredSource().isPresent()) {
      patch.withObject("/spec/standbyOf").putNull("delay").put("address", address.orElse(null));
    }
    PlannedChange change =
        patching(
                source,
                "switchover.demote",
                patch,
                "Make %s a standby of %s."
                    .formatted(source.qualifiedName(), standby.qualifiedName()))
            .blame("spec.standbyOf.address", "address")
            .warn(
                "All clients are disconnected. To write, they must then connect to %s, with its CA certificate."
                    .formatted(standby.qualifiedName()))
            .warn("Rows that bypass the engine's logs, as those of unlogged tables do, are lost.")
            .warn(
                "Any other standby stops following until its spec.standbyOf names the new primary.");
    new UserPasswords(source, standby).warnings().forEach(change::warn);
    return change;
  }

  /** Plans the standby's patch. */
  PlannedChange promotion() {
    requirePatchable();
    PlannedChange change =
        patching(
            standby,
            "switchover.promote",
            StandbySwitchover.standbyPatch(),
            "Make %s the primary, once it has every commit of %s."
                .formatted(standby.qualifiedName(), source.qualifiedName()));
    Optional.ofNullable(standby.spec().standbyOf())
        .map(StandbyOfSpec::delay)
        .ifPresent(delay ->
            change.warn(
                "The standby first applies the commits that its delay of %s holds back. The new standby has no delay."
                    .formatted(delay)));
    return change;
  }

  private PlannedChange patching(
      RequestedSet set, String action, ObjectNode patch, String summary) {
    // A retry must also pass once the roles have changed, so this is not limited to a standby.
    return new PlannedChange(set.cluster(), action, set.project(), set.name())
        .write(set.patch(patch))
        .takingTime()
        .confirmWith(source.name())
        .describe(summary, ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }

  public Progress progress() {
    Optional<String> failure = failure();
    if (failure.isPresent()) {
      return new Progress(
          /* promoted= */ false, /* done= */ false, /* failed= */ true, failure.get());
    }
    Optional<String> awaited = switchover().awaited();
    return new Progress(
        StandbySwitchover.isStandby(source.set()) && !standby.isStandby(),
        awaited.isEmpty(),
        /* failed= */ false,
        awaited.orElse(
            "%s is the primary, and %s follows it."
                .formatted(standby.qualifiedName(), source.qualifiedName())));
  }

  private Optional<String> failure() {
    if (!isRequested()) {
      return Optional.of(
          "The specs don't ask for this switchover: %s must name %s in spec.standbyOf, and that set must not have the field. Request a new ticket."
              .formatted(source.qualifiedName(), standby.qualifiedName()));
    }
    return Stream.of(source, standby)
        .flatMap(set ->
            failureOf(set.set())
                .map(condition -> "%s: %s".formatted(set.qualifiedName(), condition.getMessage()))
                .stream())
        .findFirst();
  }

  /** Returns the condition of a set that is fenced, or whose current spec is refused. */
  private static Optional<Condition> failureOf(UnitSet set) {
    return StandbySwitchover.conditionOf(set)
        .filter(condition -> StandbyReasons.FENCED.equals(condition.getReason()))
        .or(() ->
            Optional.ofNullable(set.getStatus())
                .filter(status ->
                    Objects.equals(status.observedGeneration(), set.getMetadata().getGeneration()))
                .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
                .filter(condition -> Conditions.FALSE.equals(condition.getStatus())));
  }
}
