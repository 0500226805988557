package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.StoragePolicySpec;
import io.upm.api.Unit;
import io.upm.api.VolumeClaimTemplate;
import io.upm.runtime.agent.ContainerFindings.DiskSpace;
import io.upm.runtime.kube.JsonAnnotations;
import io.upm.runtime.validation.Sizes;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the volumes of a Unit that should grow or be replaced. Its set acts on that. Has no side
 * effects.
 */
public final class VolumePolicy {
  private static final int DEFAULT_MIN_FREE_PERCENT = 20;
  private static final int DEFAULT_STEP_PERCENT = 25;
  private static final int MAX_USED_PERCENT_AFTER_SHRINKING = 80;
  private static final long GIB = 1L << 30;
  private static final String USAGE_UNKNOWN = "UsageUnknown";

  private VolumePolicy() {}

  /** Returns the size that a PVC should grow to, regardless of the limit. */
  static Optional<String> neededSize(UnitView view, String claimName) {
    return policy(view.unit())
        .filter(policy -> policy.growUpTo() != null)
        .flatMap(policy ->
            view.unit().getSpec().volumeClaimTemplates().stream()
                .filter(template -> ClaimObjects.name(view.unit(), template).equals(claimName))
                .findFirst()
                .flatMap(template -> diskSpace(view, template))
                .flatMap(space -> neededSize(policy, space)));
  }

  /**
   * The result follows the file system's size, so it stays the same until an expansion has taken
   * effect.
   */
  static Optional<String> neededSize(StoragePolicySpec policy, DiskSpace space) {
    long percent = space.sizeBytes() / 100;
    return space.freeBytes()
            < percent
                * Objects.requireNonNullElse(policy.minFreePercent(), DEFAULT_MIN_FREE_PERCENT)
        ? Optional.of(
            Math.ceilDiv(
                    percent
                        * (100
                            + Objects.requireNonNullElse(
                                policy.stepPercent(), DEFAULT_STEP_PERCENT)),
                    GIB)
                + "Gi")
        : Optional.empty();
  }

  /**
   * Returns the condition {@code VolumesSized} if a volume differs from its template, or can't grow
   * any further.
   */
  static Optional<DesiredCondition> condition(UnitView view) {
    return view.unit().getSpec().volumeClaimTemplates().stream()
        .flatMap(template ->
            Optional.ofNullable(
                view.children().claims().get(ClaimObjects.name(view.unit(), template)))
                .flatMap(live -> condition(view, template, live))
                .stream())
        // Any other finding blocks a replacement.
        .min(Comparator.comparing(found -> found.reason().equals(Reasons.NEEDS_REPLACEMENT)));
  }

  private static Optional<DesiredCondition> condition(
      UnitView view, VolumeClaimTemplate template, PersistentVolumeClaim live) {
    String name = live.getMetadata().getName();
    BigDecimal desired = ClaimObjects.requestedBytes(template.spec());
    Optional<StoragePolicySpec> policy = policy(view.unit());
    if (policy.filter(StoragePolicySpec::replaces).isPresent()
        && needsReplacement(template, live)) {
      return findObstacleToShrinking(view, template, live)
          .or(() ->
              not(Reasons.NEEDS_REPLACEMENT, "PVC %s waits for its replacement".formatted(name)));
    }
    if (hasOtherClass(template, live) && live.getSpec().getVolumeName() != null) {
      return not(
          "OtherStorageClass",
          "PVC %s keeps the storage class %s. To replace it, set spec.storagePolicy.allowReplacement in the UnitSet."
              .formatted(name, live.getSpec().getStorageClassName()));
    }
    return policy
        .map(StoragePolicySpec::growUpTo)
        .filter(limit ->
            neededSize(view, name).isPresent()
                && Sizes.bytes(limit).filter(bytes -> bytes.compareTo(desired) <= 0).isPresent())
        .flatMap(limit ->
            not(
                "LimitReached",
                "PVC %s is running out of space, and has reached the limit of %s. Increase spec.storagePolicy.growUpTo in the UnitSet."
                    .formatted(name, limit)));
  }

  private static Optional<DesiredCondition> findObstacleToShrinking(
      UnitView view, VolumeClaimTemplate template, PersistentVolumeClaim live) {
    if (!shrinks(template, live)) {
      return Optional.empty();
    }
    String name = live.getMetadata().getName();
    if (reportedSpace(view, template).isEmpty() || ClaimObjects.capacity(live) == null) {
      return not(
          USAGE_UNKNOWN,
          "PVC %s is not replaced yet, because the agent has not reported its disk usage, and the data may not fit into a smaller volume. Check that the unit is running, and its condition AgentCurrent."
              .formatted(name));
    }
    Optional<DiskSpace> space = diskSpace(view, template);
    if (space.isEmpty()) {
      // This class doesn't limit a volume to its size. Another one, or the default, may.
      boolean keepsClass =
          template.spec().getStorageClassName() != null && !hasOtherClass(template, live);
      return keepsClass
          ? Optional.empty()
          : not(
              USAGE_UNKNOWN,
              "PVC %s is not replaced, because it shares its file system, so its disk usage is unknown. Set storageClassName in the UnitSet with the previous size first, and decrease the size afterwards."
                  .formatted(name));
    }
    long used = space.get().sizeBytes() - space.get().freeBytes();
    long desired = ClaimObjects.requestedBytes(template.spec()).longValue();
    return used > desired / 100 * MAX_USED_PERCENT_AFTER_SHRINKING
        ? not(
            "TooSmall",
            "PVC %s is not replaced, because its %d MiB would fill more than %d %% of the new volume. Increase the size in the UnitSet."
                .formatted(name, used >> 20, MAX_USED_PERCENT_AFTER_SHRINKING))
        : Optional.empty();
  }

  /** Whether only a new PVC can match the template. */
  public static boolean needsReplacement(VolumeClaimTemplate template, PersistentVolumeClaim live) {
    return shrinks(template, live) || hasOtherClass(template, live);
  }

  private static boolean shrinks(VolumeClaimTemplate template, PersistentVolumeClaim live) {
    return ClaimObjects.requestedBytes(template.spec())
            .compareTo(ClaimObjects.requestedBytes(live.getSpec()))
        < 0;
  }

  /** A template without a class accepts any. */
  private static boolean hasOtherClass(VolumeClaimTemplate template, PersistentVolumeClaim live) {
    String desired = template.spec().getStorageClassName();
    return desired != null && !desired.equals(live.getSpec().getStorageClassName());
  }

  /**
   * A file system that is far larger than its PVC is shared with others, and says nothing about
   * this volume.
   */
  private static Optional<DiskSpace> diskSpace(UnitView view, VolumeClaimTemplate template) {
    long capacity =
        Optional.ofNullable(view.children().claims().get(ClaimObjects.name(view.unit(), template)))
            .map(ClaimObjects::capacity)
            .map(size -> size.getNumericalAmount().longValue())
            .orElse(0L);
    return reportedSpace(view, template).filter(space -> space.sizeBytes() / 2 <= capacity);
  }

  private static Optional<DiskSpace> reportedSpace(UnitView view, VolumeClaimTemplate template) {
    return view.currentReport()
        .map(report -> report.container().volumes().get(template.metadata().name()));
  }

  private static Optional<StoragePolicySpec> policy(Unit unit) {
    return JsonAnnotations.read(unit, Names.ANNOTATION_STORAGE_POLICY, StoragePolicySpec.class);
  }

  private static Optional<DesiredCondition> not(String reason, String message) {
    return Optional.of(DesiredCondition.not(ConditionTypes.VOLUMES_SIZED, reason, message));
  }
}
