package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Reasons;
import io.upm.api.StoragePolicySpec;
import io.upm.api.Unit;
import io.upm.api.VolumeClaimTemplate;
import io.upm.runtime.agent.ContainerFindings.DiskSpace;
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
  private static final int MAX_STEP_DOUBLINGS = 3;
  private static final int MAX_USED_PERCENT_AFTER_SHRINKING = 80;
  private static final long GIB = 1L << 30;
  private static final String USAGE_UNKNOWN = "UsageUnknown";

  private VolumePolicy() {}

  /** Returns the size that a PVC should grow to, regardless of the limit. */
  static Optional<String> neededSize(UnitView view, String claimName) {
    PersistentVolumeClaim live = view.children().claims().get(claimName);
    if (live == null) {
      return Optional.empty();
    }
    var recent = new RecentExpansions(live, view.now());
    return growthPolicy(view)
        .flatMap(policy ->
            diskSpaceOfPvc(view, claimName).flatMap(space -> neededSize(policy, space, recent)));
  }

  /**
   * The result follows the file system's size, so it doesn't rise until an expansion has taken
   * effect.
   */
  private static Optional<String> neededSize(
      StoragePolicySpec policy, DiskSpace space, RecentExpansions recent) {
    long percent = space.sizeBytes() / 100;
    int minFree = Objects.requireNonNullElse(policy.minFreePercent(), DEFAULT_MIN_FREE_PERCENT);
    int doublings = (int) Math.min(recent.countCompleted(space.sizeBytes()), MAX_STEP_DOUBLINGS);
    int step = Objects.requireNonNullElse(policy.stepPercent(), DEFAULT_STEP_PERCENT << doublings);
    return space.freeBytes() < percent * minFree
        ? Optional.of(Math.ceilDiv(percent * (100 + step), GIB) + "Gi")
        : Optional.empty();
  }

  /** Adds its {@link RecentExpansions} to a desired PVC that grows automatically. */
  static PersistentVolumeClaim withExpansions(UnitView view, PersistentVolumeClaim desired) {
    String name = desired.getMetadata().getName();
    PersistentVolumeClaim live = view.children().claims().get(name);
    if (live == null || growthPolicy(view).isEmpty()) {
      return desired;
    }
    var recent = new RecentExpansions(live, view.now());
    String value =
        ClaimObjects.grows(desired.getSpec(), live.getSpec())
            ? recent.withAnother(diskSpaceOfPvc(view, name).map(DiskSpace::sizeBytes).orElse(0L))
            : recent.annotation();
    return value.isEmpty()
        ? desired
        : desired
            .edit()
            .editMetadata()
            .addToAnnotations(RecentExpansions.ANNOTATION, value)
            .endMetadata()
            .build();
  }

  private static Optional<StoragePolicySpec> growthPolicy(UnitView view) {
    return UnitSpecMigration.storagePolicy(view.unit()).filter(policy -> policy.growUpTo() != null);
  }

  private static Optional<DiskSpace> diskSpaceOfPvc(UnitView view, String claimName) {
    return view.unit().getSpec().volumeClaimTemplates().stream()
        .filter(template -> ClaimObjects.name(view.unit(), template).equals(claimName))
        .findFirst()
        .flatMap(template -> diskSpace(view, template));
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
    if (UnboundClaims.awaitsData(live) && UnboundClaims.differs(template.spec(), live)) {
      return not(
          "AwaitingData",
          "PVC %1$s has another size or storage class than the spec. It is kept, because another tool may be filling it. If none is, run: kubectl delete pvc %1$s -n %2$s"
              .formatted(name, view.unit().getMetadata().getNamespace()));
    }
    Optional<StoragePolicySpec> policy = UnitSpecMigration.storagePolicy(view.unit());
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
    long desired = ClaimObjects.requestedBytes(template.spec()).longValue();
    // A volume may be larger than its request, and its replacement need not be.
    if (!shrinks(template, live)
        && (ClaimObjects.capacityBytes(live) <= desired || sharesFileSystem(view, template))) {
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
    return used > desired / 100 * MAX_USED_PERCENT_AFTER_SHRINKING
        ? not(
            "TooSmall",
            "PVC %s is not replaced, because its %d MiB would fill more than %d %% of the new volume. Increase the size in the UnitSet."
                .formatted(name, used >> 20, MAX_USED_PERCENT_AFTER_SHRINKING))
        : Optional.empty();
  }

  /** Returns the PVC that a Unit gets once its current one is deleted. */
  public static PersistentVolumeClaim replacementOf(Unit unit, VolumeClaimTemplate template) {
    return ClaimObjects.claim(unit, template, /* live= */ null, /* notExpandable= */ false);
  }

  /** Whether only a new PVC can match the template. */
  public static boolean needsReplacement(VolumeClaimTemplate template, PersistentVolumeClaim live) {
    return !UnboundClaims.awaitsData(live)
        && (shrinks(template, live) || hasOtherClass(template, live));
  }

  /** A request that the volume never reached doesn't count. */
  private static boolean shrinks(VolumeClaimTemplate template, PersistentVolumeClaim live) {
    BigDecimal desired = ClaimObjects.requestedBytes(template.spec());
    return desired.compareTo(ClaimObjects.requestedBytes(live.getSpec())) < 0
        && (ClaimObjects.capacity(live) == null
            || desired.longValue() < ClaimObjects.capacityBytes(live));
  }

  private static boolean sharesFileSystem(UnitView view, VolumeClaimTemplate template) {
    return reportedSpace(view, template).isPresent() && diskSpace(view, template).isEmpty();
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
            .map(ClaimObjects::capacityBytes)
            .orElse(0L);
    return reportedSpace(view, template).filter(space -> space.sizeBytes() / 2 <= capacity);
  }

  private static Optional<DiskSpace> reportedSpace(UnitView view, VolumeClaimTemplate template) {
    return view.currentReport()
        .map(report -> report.container().volumes().get(template.metadata().name()));
  }

  private static Optional<DesiredCondition> not(String reason, String message) {
    return Optional.of(DesiredCondition.not(ConditionTypes.VOLUMES_SIZED, reason, message));
  }
}
