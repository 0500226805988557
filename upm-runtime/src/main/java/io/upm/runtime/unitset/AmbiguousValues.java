package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.api.ProxySpec;
import io.upm.api.ResourceSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.VerifySpec;
import io.upm.records.size.TypedSize;
import io.upm.runtime.backup.SetBackupRules;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.ParameterValues;
import io.upm.runtime.validation.Sizes;
import io.upm.runtime.validation.TimeParameters;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of a spec that UPM would read in a way that nobody means. Admission refuses a
 * new one. A set that has one keeps running with it, and its status reports it. Has no side
 * effects.
 */
public final class AmbiguousValues {
  private AmbiguousValues() {}

  /**
   * Returns the set with each {@code m} as minutes, unless one of its Units runs with that value.
   */
  static UnitSet withMinutes(UnitSet set, Optional<Engine> engine, List<Unit> units) {
    Map<String, JsonNode> given = set.getSpec().parameters();
    return catalog(set.getSpec(), engine)
        .map(catalog ->
            TimeParameters.withMinutes(
                given,
                catalog,
                (name, value) ->
                    units.stream()
                        .anyMatch(unit -> value.equals(unit.getSpec().parameters().get(name)))))
        .filter(spelled -> !spelled.equals(given))
        .map(spelled -> set.copyWith(set.getSpec().toBuilder().parameters(spelled).build()))
        .orElse(set);
  }

  /** Returns the problems that a set has, and that its previous state hadn't. */
  public static List<Problem> added(UnitSet set, Optional<UnitSet> previous, Engine engine) {
    if (previous.isEmpty() && isCopyOrProxy(set)) {
      return List.of();
    }
    var problems = new ArrayList<>(of(set, Optional.of(engine), List.of()));
    previous.ifPresent(old -> problems.removeAll(of(old, Optional.of(engine), List.of())));
    return problems;
  }

  /**
   * Returns the problems of the parameters that were added to {@code spec.proxy}.
   *
   * @param proxy the plan of the set's proxy
   */
  public static List<Problem> addedToProxy(UnitSet set, Optional<UnitSet> previous, SetPlan proxy) {
    if (previous.isEmpty() && isCopyOrProxy(set)) {
      return List.of();
    }
    Map<String, JsonNode> before =
        previous.map(old -> old.getSpec().proxy()).map(ProxySpec::parameters).orElse(Map.of());
    var changed = new TreeMap<>(proxy.spec().parameters());
    changed.entrySet().removeAll(before.entrySet());
    return checkParameters(changed, proxy.engine(), proxy.version())
        .map(ProxyPlan::inDatabaseSpec)
        .toList();
  }

  /** A copy and its proxy must be possible with the values of its original. */
  private static boolean isCopyOrProxy(UnitSet set) {
    return set.getSpec().restoreFrom() != null
        || set.getSpec().standbyOf() != null
        || set.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> owner.getKind().equals(set.getKind()));
  }

  /** Returns the problems of the sizes for a backup's test restore. */
  public static Stream<Problem> inTestRestore(String field, @Nullable VerifySpec verify) {
    return verify == null
        ? Stream.of()
        : Stream.concat(
            verify.storages().stream()
                .flatMap(storage ->
                    checkSize(
                        "%s.storages.%s.size".formatted(field, storage.name()), storage.size())),
            checkResources(field + ".resources", verify.resources()));
  }

  /** Returns the notes for a set's status. */
  static List<String> notes(ObservedSet view) {
    return of(view.set(), view.engines().engine(), view.units()).stream()
        .map(problem ->
            "%s is %s: %s".formatted(problem.field(), problem.value(), problem.allowed()))
        .toList();
  }

  private static List<Problem> of(UnitSet set, Optional<Engine> engine, List<Unit> units) {
    UnitSetSpec spec = withMinutes(set, engine, units).getSpec();
    return Stream.of(
            engine.stream()
                .flatMap(found ->
                    found.supportedVersion(spec).stream()
                        .flatMap(version -> checkParameters(spec.parameters(), found, version))),
            spec.storages().stream()
                .flatMap(storage ->
                    checkSize("spec.storages.%s.size".formatted(storage.name()), storage.size())),
            spec.emptyDir().stream()
                .flatMap(volume ->
                    checkSize("spec.emptyDir.%s.size".formatted(volume.name()), volume.size())),
            Stream.ofNullable(spec.storagePolicy())
                .flatMap(policy -> checkSize("spec.storagePolicy.growUpTo", policy.growUpTo())),
            checkResources("spec.resources", spec.resources()),
            Stream.ofNullable(spec.proxy())
                .flatMap(proxy -> checkResources("spec.proxy.resources", proxy.resources())),
            spec.extraContainers().stream().flatMap(AmbiguousValues::checkContainer),
            engine.flatMap(found -> SetBackupRules.unusedLogSchedule(spec, found)).stream())
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<Problem> checkParameters(
      Map<String, JsonNode> values, Engine engine, EngineVersion version) {
    ParameterCatalog catalog = engine.parameters(version);
    return Stream.concat(
        TimeParameters.misread(values, catalog).stream(),
        engine.misreadParameters(ParameterValues.text(values, catalog), version).stream());
  }

  private static Stream<Problem> checkContainer(Container container) {
    return Stream.ofNullable(container.getResources())
        .flatMap(own ->
            checkResources(
                "spec.extraContainers.%s.resources".formatted(container.getName()),
                new ResourceSpec(own.getLimits(), own.getRequests())));
  }

  private static Stream<Problem> checkResources(String field, @Nullable ResourceSpec resources) {
    return resources == null
        ? Stream.of()
        : Stream.concat(
            checkSizes(field + ".limits.", resources.limits()),
            checkSizes(field + ".requests.", resources.requests()));
  }

  private static Stream<Problem> checkSizes(String prefix, Map<String, Quantity> amounts) {
    return Stream.of("memory", "ephemeral-storage")
        .flatMap(name ->
            Stream.ofNullable(amounts.get(name))
                .flatMap(amount -> checkSize(prefix + name, Sizes.text(amount))));
  }

  /** A size below the minimum has a wrong unit, or none. */
  private static Stream<Problem> checkSize(String field, @Nullable String size) {
    if (size == null) {
      return Stream.of();
    }
    return Sizes.parse(size).stream()
        .filter(bytes -> bytes.signum() > 0 && bytes.compareTo(TypedSize.MIN_CAPACITY) < 0)
        .map(_ -> new Problem(field, size, TypedSize.advice(size)));
  }

  private static Optional<ParameterCatalog> catalog(UnitSetSpec spec, Optional<Engine> engine) {
    return engine.flatMap(found -> found.supportedVersion(spec).map(found::parameters));
  }
}
