package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitStatus.ClaimStatus;
import io.upm.api.VolumeClaimTemplate;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.validation.SetSubject.HeldVolume;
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
 * What the units of a set have already, and its spec can't take from them: volumes, data and votes.
 * What was only asked for binds nobody, so a mistake can be corrected.
 */
public final class UnitHoldings {
  private static final Logger LOG = LoggerFactory.getLogger(UnitHoldings.class);

  private UnitHoldings() {}

  /** Those of a set; none when they can't be read: the reconciler judges the set again. */
  public static Surroundings read(KubernetesClient client, SetRef set) {
    try {
      return of(
          client
              .resources(Unit.class)
              .inNamespace(set.namespace())
              .withLabel(Names.LABEL_SET, set.name())
              .list()
              .getItems(),
          Optional.empty());
    } catch (KubernetesClientException e) {
      LOG.warn("the units of {} can't be read: {}", set, e.getMessage());
      return Surroundings.UNKNOWN;
    }
  }

  /**
   * Those of these units.
   *
   * @param secrets as {@link Surroundings} has them
   */
  static Surroundings of(List<Unit> units, Optional<Map<String, Set<String>>> secrets) {
    var volumes = new TreeMap<String, HeldVolume>();
    for (Unit unit : units) {
      for (VolumeClaimTemplate template : unit.getSpec().volumeClaimTemplates()) {
        held(unit, template)
            .ifPresent(
                held -> volumes.merge(template.metadata().name(), held, UnitHoldings::larger));
      }
    }
    return new Surroundings(
        secrets, volumes, data(units), versions(units), modes(units), preparedFor(units));
  }

  /** The one that takes writes speaks for its topology; without one, each has data of its own. */
  private static String preparedFor(List<Unit> units) {
    boolean shared = !modes(units).isEmpty();
    Set<String> said =
        serving(units)
            .map(
                unit -> UnitState.preparedFor(unit).orElse(shared ? "" : UnitObjects.version(unit)))
            .filter(version -> !version.isEmpty())
            .collect(Collectors.toSet());
    return said.size() == 1 ? said.iterator().next() : "";
  }

  /** Also of those that don't serve, or are being deleted: they may have a vote all the same. */
  private static List<String> modes(List<Unit> units) {
    return units.stream()
        .filter(unit -> Conventions.had(unit).isEmpty())
        .flatMap(unit -> Stream.ofNullable(unit.getSpec().mode()))
        .toList();
  }

  /** Empty while the claim has no volume; a unit that serves has its volumes. */
  private static Optional<HeldVolume> held(Unit unit, VolumeClaimTemplate template) {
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
        .map(wanted ->
            new HeldVolume(
                size(wanted, claim),
                Objects.requireNonNullElse(template.spec().getStorageClassName(), "")));
  }

  /** One that is to grow has what it had; one that was rounded up is as large as was asked for. */
  private static String size(Quantity wanted, Optional<ClaimStatus> claim) {
    String asked = Sizes.text(wanted);
    return claim
        .map(ClaimStatus::capacity)
        .map(capacity -> Sizes.text(capacity.storage()))
        .filter(present -> bytes(present).compareTo(bytes(asked)) < 0)
        .orElse(asked);
  }

  private static HeldVolume larger(HeldVolume one, HeldVolume other) {
    return bytes(one.size()).compareTo(bytes(other.size())) < 0 ? other : one;
  }

  private static BigDecimal bytes(String size) {
    return Sizes.parse(size).orElse(BigDecimal.ZERO);
  }

  /** Units that serve, which proves that they have data. */
  private static Stream<Unit> serving(List<Unit> units) {
    return units.stream().filter(UnitState::isReady);
  }

  /**
   * What binds the parameters of those that serve. Of one that refuses what it was given last only
   * its agent knows, and whoever takes that back must be able to.
   */
  private static List<UnitData> data(List<Unit> units) {
    return serving(units)
        .filter(unit -> !UnitState.refusesConfig(unit))
        .map(unit -> new UnitData(unit.getSpec().parameters(), ParameterRestart.recorded(unit)))
        .toList();
  }

  private static Set<EngineVersion> versions(List<Unit> units) {
    return serving(units)
        .flatMap(unit -> EngineVersion.tryParse(UnitObjects.version(unit)).stream())
        .collect(Collectors.toSet());
  }
}
