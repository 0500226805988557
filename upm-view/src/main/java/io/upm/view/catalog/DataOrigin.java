package io.upm.view.catalog;

import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a set got its data, as far as that is known.
 *
 * @param setCreated UPM 0.3.0 didn't record it
 * @param volumesCreated since when one of its units has had its volumes
 * @param restored whether it began with a restore, or as a standby
 */
public record DataOrigin(
    Optional<Instant> setCreated, Optional<Instant> volumesCreated, boolean restored) {

  public static DataOrigin of(UnitSet set, List<Unit> units) {
    return new DataOrigin(
        Optional.ofNullable(set.getMetadata().getCreationTimestamp()).map(Instant::parse),
        volumesCreated(units),
        set.getSpec().restoreFrom() != null || set.getSpec().standbyOf() != null);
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
