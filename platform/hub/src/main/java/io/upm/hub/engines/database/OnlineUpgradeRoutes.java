package io.upm.hub.engines.database;

import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.RefusalStatus;
import io.upm.api.UpgradeProgressStatus.ReplicationStatus;
import io.upm.api.UpgradeSpec;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.UnitSetRow;
import io.upm.hub.engines.set.UpgradeCopy;
import io.upm.hub.fleet.ClusterRoutes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows a set's online upgrade and its rehearsal. {@link OnlineUpgradeOperations} changes them. */
public record OnlineUpgradeRoutes(RequestedSet.Finder sets) {
  private record Upgrades(@Nullable UpgradeItem online, @Nullable UpgradeItem rehearsal) {}

  /** The plugin's texts can quote rows, so their fields have names that are masked for viewers. */
  private record UpgradeItem(
      String name,
      String version,
      @Nullable String fromVersion,
      UpgradeSpec.Stage stage,
      UpgradeProgressStatus.Phase phase,
      String since,
      boolean cancelling,
      String message,
      @Nullable String problem,
      Side original,
      Side copy,
      boolean reversible,
      @Nullable ReplicationStatus replication,
      @Nullable Long pauseMillis,
      @Nullable Long conversionSeconds,
      Map<String, String> requiredParameters,
      List<String> obstacles,
      List<String> warnings,
      List<String> nextSteps) {}

  private record Side(String name, String version, boolean writer, @Nullable UnitSetRow row) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(ClusterRoutes.UNIT_SET + "/upgrades", this::read);
  }

  private ApiReply read(ApiCall call) {
    RequestedSet set = sets.of(call);
    SetUpgrades upgrades = SetUpgrades.of(set);
    return ApiReply.ok(
        new Upgrades(
            upgrades.online().map(one -> item(set, one)).orElse(null),
            upgrades.rehearsal().map(one -> item(set, one)).orElse(null)));
  }

  private static UpgradeItem item(RequestedSet set, Upgrade upgrade) {
    UpgradeProgressStatus status =
        Objects.requireNonNullElseGet(
            upgrade.getStatus(),
            () ->
                UpgradeProgressStatus.initial(
                    set.name(), Instant.parse(upgrade.getMetadata().getCreationTimestamp())));
    return new UpgradeItem(
        upgrade.getMetadata().getName(),
        upgrade.getSpec().version(),
        status.fromVersion(),
        upgrade.getSpec().stage(),
        status.phase(),
        status.since(),
        upgrade.isMarkedForDeletion(),
        status.message(),
        Optional.ofNullable(status.refusal()).map(RefusalStatus::message).orElse(status.failure()),
        side(set, set.set(), status),
        findCopy(set, upgrade)
            .map(copy -> side(set, copy, status))
            .orElseGet(() ->
                new Side(
                    upgrade.copyName(),
                    upgrade.getSpec().version(),
                    status.writer().equals(upgrade.copyName()),
                    null)),
        status.reversible(),
        status.replication(),
        status.pauseMillis(),
        status.conversionSeconds(),
        status.requiredParameters(),
        status.obstacles(),
        status.notes(),
        OnlineUpgradeStep.allFor(upgrade).stream()
            .filter(step -> step.isNext(upgrade, set.set()))
            .map(OnlineUpgradeStep::id)
            .toList());
  }

  /** Another set may have the copy's name. */
  private static Optional<UnitSet> findCopy(RequestedSet set, Upgrade upgrade) {
    return set.cluster()
        .find(UnitSet.class, set.project(), upgrade.copyName())
        .filter(copy ->
            UpgradeCopy.ownerUid(copy).filter(upgrade.getMetadata().getUid()::equals).isPresent());
  }

  private static Side side(RequestedSet set, UnitSet side, UpgradeProgressStatus status) {
    UnitSetRow row = UnitSetRow.of(set.cluster().cluster(), side);
    return new Side(
        row.name(), side.effectiveSpec().version(), status.writer().equals(row.name()), row);
  }
}
