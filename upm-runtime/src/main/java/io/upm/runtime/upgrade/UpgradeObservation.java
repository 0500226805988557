package io.upm.runtime.upgrade;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitStatus;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeSpec;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.engine.ActionSummary;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that the next step of an Upgrade depends on.
 *
 * @param original the set of the spec, unless it is being deleted
 * @param temporary whatever has the copy's name. Its units and volumes are read only where needed
 * @param backups the namespace's Backups, in the phases that need one
 * @param isPrepared whether the primary that is to be upgraded next reports its preparation
 * @param holdsClients whether the proxies have reacted to the pause
 */
record UpgradeObservation(
    Upgrade upgrade,
    Optional<UpgradeSide> original,
    TemporarySet temporary,
    Optional<EngineFacts> engine,
    List<GrpcCall> calls,
    List<Backup> backups,
    boolean isPrepared,
    boolean holdsClients,
    Instant now) {

  /**
   * What the set's plugin offers.
   *
   * @param fullBackups the actions whose backups can be restored to a position in the log
   * @param checks the action that checks a restored copy, by the backup's action
   */
  record EngineFacts(
      Set<String> actions,
      Set<String> fullBackups,
      Map<String, String> checks,
      Optional<String> versionProblem) {

    static EngineFacts of(Engine engine, UnitSetSpec set, UpgradeSpec upgrade) {
      String mode = set.topology() == null ? "" : set.topology().mode();
      Optional<EngineVersion> to =
          engine.supportedVersion(set.toBuilder().version(upgrade.version()).build());
      return new EngineFacts(
          engine.actions().stream().map(ActionSummary::name).collect(Collectors.toSet()),
          Stream.concat(
                  engine.backupProfile(mode).stream(), engine.backupProfileOfNewSets(mode).stream())
              .map(BackupProfile::action)
              .collect(Collectors.toSet()),
          engine.checks().entrySet().stream()
              .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().action())),
          to.isPresent()
              ? Optional.empty()
              : Optional.of(
                  "The plugin of %s doesn't support version %s."
                      .formatted(engine.descriptor().displayName(), upgrade.version())));
    }
  }

  /** Upgrades are rare, so this reads from the API server, and only what the phase needs. */
  static UpgradeObservation read(
      NamespaceReader cluster,
      Upgrade upgrade,
      EngineRegistry engines,
      TopologyObjects topologies,
      Instant now) {
    UpgradeSpec spec = upgrade.getSpec();
    Phase phase = statusOf(upgrade, now).phase();
    Optional<UpgradeSide> original =
        cluster
            .find(UnitSet.class, spec.unitSet())
            .filter(set -> !set.isMarkedForDeletion())
            .map(UpgradeSide::new);
    TemporarySet temporary =
        phase == Phase.CHECKING || phase == Phase.RESTORING || phase == Phase.CLEANING_UP
            ? TemporarySet.read(cluster, upgrade.copyName())
            : new TemporarySet(
                cluster.find(UnitSet.class, upgrade.copyName()),
                Optional.empty(),
                List.of(),
                List.of());
    Optional<String> prepared =
        switch (phase) {
          case PREPARING -> Optional.of(Names.unit(upgrade.copyName(), 0));
          case DETACHING, AWAITING_VERSION -> original.flatMap(UpgradeSide::primary);
          default -> Optional.empty();
        };
    return new UpgradeObservation(
        upgrade,
        original,
        temporary,
        original
            .filter(_ -> !phase.pausesWrites())
            .flatMap(side ->
                engines
                    .findOrActive(side.spec().type(), side.spec().pluginVersion())
                    .map(engine -> EngineFacts.of(engine, side.spec(), spec))),
        cluster.list(GrpcCall.class, new UpgradeObjects(upgrade).labels()),
        Set.of(Phase.CHECKING, Phase.VERIFYING, Phase.PREPARING_MOVE).contains(phase)
            ? cluster.list(Backup.class, Map.of())
            : List.of(),
        prepared
            .flatMap(unit -> cluster.find(Unit.class, unit))
            .map(Unit::getStatus)
            .map(UnitStatus::preparedFor)
            .isPresent(),
        topologies.holdsClients(cluster.namespace(), spec.unitSet()),
        now);
  }

  static UpgradeProgressStatus statusOf(Upgrade upgrade, Instant now) {
    return Objects.requireNonNullElseGet(
        upgrade.getStatus(), () -> UpgradeProgressStatus.initial(upgrade.getSpec().unitSet(), now));
  }

  /** Returns the copy, if this Upgrade has created it. It may be being deleted. */
  Optional<UpgradeSide> copy() {
    return temporary
        .set()
        .filter(set ->
            upgrade
                .getMetadata()
                .getUid()
                .equals(set.getMetadata().getLabels().get(Names.LABEL_UPGRADE)))
        .map(UpgradeSide::new);
  }

  /** Returns a set's newest finished Backup of one of these actions. */
  Optional<Backup> newestBackup(UpgradeSide side, Predicate<String> actions) {
    return backups.stream()
        .filter(backup -> side.name().equals(backup.getSpec().unitSet()))
        .filter(backup -> actions.test(backup.getSpec().action()) && !backup.getSpec().discarded())
        .filter(backup -> !backup.isMarkedForDeletion() && backup.getStatus() != null)
        .filter(backup -> backup.getStatus().phase() == BackupStatus.Phase.SUCCEEDED)
        .filter(backup -> createdAt(backup).compareTo(createdAt(side.set())) >= 0)
        .max(Comparator.comparing(UpgradeObservation::createdAt));
  }

  private static String createdAt(HasMetadata object) {
    return object.getMetadata().getCreationTimestamp();
  }
}
