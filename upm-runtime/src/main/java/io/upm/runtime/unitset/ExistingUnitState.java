package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus.ClaimStatus;
import io.upm.api.VolumeClaimTemplate;
import io.upm.operations.unit.EngineReport;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.validation.DataVersionRule.StoredData;
import io.upm.runtime.validation.SetSubject.ExistingImage;
import io.upm.runtime.validation.SetSubject.ExistingVolume;
import io.upm.runtime.validation.SetSubject.Surroundings;
import io.upm.runtime.validation.Sizes;
import io.upm.runtime.validation.UnitData;
import io.upm.spi.engine.EngineVersion;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what a set's units already have, and what a spec change therefore can't take back: volumes,
 * data and quorum votes. A setting that hasn't taken effect isn't binding, so a mistake can still
 * be corrected.
 */
public final class ExistingUnitState {
  private static final Logger LOG = LoggerFactory.getLogger(ExistingUnitState.class);

  private ExistingUnitState() {}

  /**
   * Reads a set's state. A failure is tolerated, because the reconciler validates the set again.
   */
  public static Surroundings read(KubernetesClient client, SetRef set) {
    try {
      return of(
          client
              .resources(Unit.class)
              .inNamespace(set.namespace())
              .withLabel(Names.LABEL_SET, set.name())
              .list()
              .getItems(),
          Optional.empty(),
          Optional.ofNullable(
                  client
                      .resources(UnitSet.class)
                      .inNamespace(set.namespace())
                      .withName(set.name())
                      .get())
              .map(UnitSet::getStatus)
              .map(UnitSetStatus::primary)
              .orElse(""));
    } catch (KubernetesClientException e) {
      LOG.warn("the units of {} can't be read: {}", set, e.getMessage());
      return Surroundings.UNKNOWN;
    }
  }

  /**
   * Collects the state of the given units.
   *
   * @param secrets see {@link Surroundings}
   * @param primary the name of the primary; empty if there is none
   */
  static Surroundings of(
      List<Unit> units, Optional<Map<String, Set<String>>> secrets, String primary) {
    var volumes = new TreeMap<String, ExistingVolume>();
    for (Unit unit : units) {
      for (VolumeClaimTemplate template : unit.getSpec().volumeClaimTemplates()) {
        boundVolume(unit, template)
            .ifPresent(volume ->
                volumes.merge(template.metadata().name(), volume, ExistingUnitState::larger));
      }
    }
    return new Surroundings(
        secrets,
        volumes,
        data(units),
        versions(units),
        modes(units),
        preparedFor(units),
        images(units),
        units.stream().flatMap(unit -> storedData(unit, primary).stream()).toList());
  }

  private static Optional<StoredData> storedData(Unit unit, String primary) {
    String name = unit.getMetadata().getName();
    return UnitState.dataVersion(unit)
        .flatMap(data ->
            EngineVersion.tryParse(UnitObjects.version(unit))
                .map(declared ->
                    new StoredData(
                        name, declared, data, UnitState.isReady(unit), name.equals(primary))));
  }

  /** A unit that fails to start is left out, because its version may be the mistake. */
  private static List<ExistingImage> images(List<Unit> units) {
    return units.stream()
        .filter(unit -> UnitState.isReady(unit) || unit.getSpec().hibernates())
        .flatMap(unit ->
            EngineVersion.tryParse(UnitObjects.version(unit))
                .map(declared -> image(unit, declared))
                .stream())
        .toList();
  }

  /** An engine reports only numbers, so the edition's suffix comes from the declared version. */
  private static ExistingImage image(Unit unit, EngineVersion declared) {
    EngineVersion running =
        EngineReport.of(unit)
            .runningVersion()
            .flatMap(EngineVersion::tryParse)
            .map(reported -> new EngineVersion(reported.numbers(), declared.suffix()))
            .orElse(declared);
    return new ExistingImage(UnitObjects.image(unit), declared, running);
  }

  /** With a topology, the primary's value counts. Without one, each unit has its own data. */
  private static String preparedFor(List<Unit> units) {
    boolean shared = !modes(units).isEmpty();
    Set<String> versions =
        readyUnits(units)
            .map(
                unit -> UnitState.preparedFor(unit).orElse(shared ? "" : UnitObjects.version(unit)))
            .filter(version -> !version.isEmpty())
            .collect(Collectors.toSet());
    return versions.size() == 1 ? versions.iterator().next() : "";
  }

  /** Includes units that are unready or terminating, because they may still have a quorum vote. */
  private static List<String> modes(List<Unit> units) {
    return units.stream()
        .filter(unit -> LegacyLabels.modeByLabel(unit).isEmpty())
        .flatMap(unit -> Stream.ofNullable(unit.getSpec().mode()))
        .toList();
  }

  /** Returns empty while the PVC is unbound. A ready unit always has its volumes. */
  private static Optional<ExistingVolume> boundVolume(Unit unit, VolumeClaimTemplate template) {
    String name = Names.claim(unit.getMetadata().getName(), template.metadata().name());
    Optional<ClaimStatus> claim =
        unit.getStatus() == null
            ? Optional.empty()
            : unit.getStatus().persistentVolumeClaim().stream()
                .filter(one -> name.equals(one.name()))
                .findFirst();
    if (!UnitState.isReady(unit)
        && claim.filter(one -> one.phase() == null || one.phase().equals("Pending")).isPresent()) {
      return Optional.empty();
    }
    var resources = template.spec().getResources();
    return Optional.ofNullable(
            resources == null || resources.getRequests() == null
                ? null
                : resources.getRequests().get("storage"))
        .map(requested ->
            new ExistingVolume(
                size(requested, claim),
                Objects.requireNonNullElse(template.spec().getStorageClassName(), "")));
  }

  /**
   * Returns the smaller of request and capacity, for volumes that are expanding or were rounded up.
   */
  private static String size(Quantity requested, Optional<ClaimStatus> claim) {
    String requestedSize = Sizes.text(requested);
    return claim
        .map(ClaimStatus::capacity)
        .map(capacity -> Sizes.text(capacity.storage()))
        .filter(capacitySize -> bytes(capacitySize).compareTo(bytes(requestedSize)) < 0)
        .orElse(requestedSize);
  }

  private static ExistingVolume larger(ExistingVolume one, ExistingVolume other) {
    return bytes(one.size()).compareTo(bytes(other.size())) < 0 ? other : one;
  }

  private static BigDecimal bytes(String size) {
    return Sizes.parse(size).orElse(BigDecimal.ZERO);
  }

  /** Returns the ready units, which are known to have data. */
  private static Stream<Unit> readyUnits(List<Unit> units) {
    return units.stream().filter(UnitState::isReady);
  }

  /**
   * Returns the parameters that the data of ready units depends on. A unit that refuses its latest
   * configuration is left out: only its agent knows what is in effect, and the user must be able to
   * revert the change.
   */
  private static List<UnitData> data(List<Unit> units) {
    return readyUnits(units)
        .filter(unit -> !UnitState.refusesConfig(unit))
        .map(unit ->
            new UnitData(unit.getSpec().parameters(), ParameterRestart.recordedParameters(unit)))
        .toList();
  }

  private static Set<EngineVersion> versions(List<Unit> units) {
    return readyUnits(units)
        .flatMap(unit -> EngineVersion.tryParse(UnitObjects.version(unit)).stream())
        .collect(Collectors.toSet());
  }
}
