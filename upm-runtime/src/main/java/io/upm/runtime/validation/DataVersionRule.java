package io.upm.runtime.validation;

import io.upm.api.SetTopologySpec;
import io.upm.runtime.validation.SetSubject.SupportedVersion;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Refuses a version that can't open the data on the units' volumes, whether or not their servers
 * run. A set is never refused for the version that its units have already, because an image may
 * contain a later release than its tag says.
 */
public final class DataVersionRule {
  private DataVersionRule() {}

  /**
   * The data of one unit.
   *
   * @param declared the version in the unit's template
   * @param oldestReader the oldest version that can open the data
   */
  public record StoredData(
      String unit,
      EngineVersion declared,
      EngineVersion oldestReader,
      boolean ready,
      boolean primary) {
    boolean isTooNewFor(EngineVersion version) {
      return version.compareTo(declared) < 0 && version.compareTo(oldestReader) < 0;
    }
  }

  static Optional<Problem> check(SetSubject subject, SupportedVersion desired) {
    // The numbers of different editions can't be compared.
    List<StoredData> stored =
        subject.surroundings().stored().stream()
            .filter(data -> data.declared().qualifier().equals(desired.version().qualifier()))
            .toList();
    return checkDowngrade(subject, desired, stored)
        .or(() -> checkUpgradeWhileDown(desired, stored))
        .map(allowed -> new Problem("spec.version", subject.spec().version(), allowed));
  }

  private static Optional<String> checkDowngrade(
      SetSubject subject, SupportedVersion desired, List<StoredData> stored) {
    List<StoredData> converted =
        stored.stream().filter(data -> data.isTooNewFor(desired.version())).toList();
    if (converted.isEmpty() || canReclone(subject, desired, stored)) {
      return Optional.empty();
    }
    return Optional.of(
        ("use %s or later, because the data of %s can't be opened by an older version. To return to"
                + " %s, restore a backup from before the upgrade into a new set")
            .formatted(
                converted.stream()
                    .map(StoredData::oldestReader)
                    .max(Comparator.naturalOrder())
                    .orElseThrow(),
                converted.stream().map(StoredData::unit).sorted().collect(Collectors.joining(", ")),
                desired.version()));
  }

  private static boolean canReclone(
      SetSubject subject, SupportedVersion desired, List<StoredData> stored) {
    SetTopologySpec topology = subject.spec().topology();
    return topology != null
        && desired.engine().reclonesConvertedUnits(topology.mode(), subject.spec().units())
        && stored.stream().anyMatch(data -> data.primary() && !data.isTooNewFor(desired.version()));
  }

  /** The upgrade path of a set with ready units follows from the versions that those run. */
  private static Optional<String> checkUpgradeWhileDown(
      SupportedVersion desired, List<StoredData> stored) {
    var descriptor = desired.engine().descriptor();
    if (stored.stream()
        .anyMatch(data -> data.ready() || data.declared().equals(desired.version()))) {
      return Optional.empty();
    }
    return stored.stream()
        .filter(data -> data.oldestReader().at(0) == data.declared().at(0))
        .map(StoredData::declared)
        .filter(from -> from.compareTo(desired.version()) < 0 && descriptor.serves(from))
        .flatMap(from -> desired.engine().versionObstacle(from, desired.version()).stream())
        .findFirst();
  }
}
