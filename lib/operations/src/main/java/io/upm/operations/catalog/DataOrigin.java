package io.upm.operations.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.RestoreFromSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.spi.action.BackupDescriptor;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a set got its data, as far as that is known.
 *
 * @param setCreated UPM 0.3.0 didn't record it
 * @param volumesCreated since when one of its units has had its volumes
 * @param restored whether it began with a restore, or as a standby
 * @param restoredFrom what its {@code spec.restoreFrom} named
 */
public record DataOrigin(
    Optional<Instant> setCreated,
    Optional<Instant> volumesCreated,
    boolean restored,
    Optional<RestoredFrom> restoredFrom) {

  /**
   * The start and the target of a restore.
   *
   * @param backup the name of a Backup, or a location
   * @param until empty for the backup alone
   */
  public record RestoredFrom(String backup, String until) {
    public static RestoredFrom of(RestoreFromSpec from) {
      JsonNode parameters = from.parameterTree();
      return new RestoredFrom(
          Objects.requireNonNullElse(
              from.backup(), parameters.path(BackupDescriptor.SOURCE).asText().strip()),
          parameters.path("until").asText().strip());
    }

    public boolean names(StoredBackup stored) {
      return backup.equals(stored.id())
          || backup.equals(stored.location())
          || (backup + "/").equals(stored.location());
    }
  }

  public static DataOrigin of(UnitSet set, List<Unit> units) {
    return new DataOrigin(
        Optional.ofNullable(set.getMetadata().getCreationTimestamp()).map(Instant::parse),
        volumesCreated(units),
        set.getSpec().restoreFrom() != null || set.getSpec().standbyOf() != null,
        Optional.ofNullable(set.getSpec().restoreFrom())
            .filter(_ -> set.getSpec().standbyOf() == null)
            .map(RestoredFrom::of));
  }

  /** Returns since when the set or its retained volumes have existed, if their age is known. */
  public Optional<Instant> since() {
    return volumesCreated.map(volumes -> setCreated.filter(volumes::isAfter).orElse(volumes));
  }

  /**
   * Returns the earliest time since which one of the units has had all of its volumes. A set's UID
   * can't replace it: that changes on retained PVCs, and stays when all of them are lost.
   */
  public static Optional<Instant> volumesCreated(List<Unit> units) {
    return units.stream()
        .flatMap(unit -> newestVolume(unit).stream())
        .min(Comparator.naturalOrder());
  }

  private static Optional<Instant> newestVolume(Unit unit) {
    List<UnitStatus.ClaimStatus> claims =
        unit.getStatus() == null ? List.of() : unit.getStatus().persistentVolumeClaim();
    if (claims.isEmpty() && unit.getSpec().volumeClaimTemplates().isEmpty()) {
      return Optional.of(Instant.parse(unit.getMetadata().getCreationTimestamp()));
    }
    return claims.stream()
        .flatMap(claim -> Stream.ofNullable(claim.creationTime()))
        .map(Instant::parse)
        .max(Comparator.naturalOrder());
  }

  public boolean isSetNewerThan(StoredBackup backup) {
    return setCreated.filter(backup.time()::isBefore).isPresent();
  }

  /**
   * Whether the set has the volumes that a backup was taken from. If their age is unknown, they
   * count as old as the set.
   */
  public boolean hasVolumesOf(StoredBackup backup) {
    return volumesCreated
        .or(() -> setCreated)
        .filter(one -> !one.isAfter(backup.time()))
        .isPresent();
  }
}
