package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.Sizes;
import io.upm.runtime.validation.TimeParameters;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterCatalog;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the values of a spec that UPM would read in a way that nobody means. Admission refuses a
 * new one. A set that has one keeps running with it, and its status reports it. Has no side
 * effects.
 */
public final class AmbiguousValues {
  private static final BigDecimal MIN_BYTES = BigDecimal.valueOf(1 << 20);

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
    // A copy must be possible with the values of its original.
    if (previous.isEmpty()
        && (set.getSpec().restoreFrom() != null || set.getSpec().standbyOf() != null)) {
      return List.of();
    }
    var problems = new ArrayList<>(of(set, Optional.of(engine), List.of()));
    previous.ifPresent(old -> problems.removeAll(of(old, Optional.of(engine), List.of())));
    return problems;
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
            catalog(spec, engine).stream()
                .flatMap(catalog -> TimeParameters.misread(spec.parameters(), catalog).stream()),
            spec.storages().stream()
                .flatMap(storage ->
                    checkSize("spec.storages.%s.size".formatted(storage.name()), storage.size())),
            Stream.ofNullable(spec.storagePolicy())
                .flatMap(policy -> Stream.ofNullable(policy.growUpTo()))
                .flatMap(size -> checkSize("spec.storagePolicy.growUpTo", size)))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<Problem> checkSize(String field, String size) {
    return Sizes.bytes(size).stream()
        .filter(bytes -> bytes.compareTo(MIN_BYTES) < 0 && size.matches("[\\d.]+"))
        .map(_ ->
            new Problem(
                field, size, "without a unit it is a number of bytes; write %sGi".formatted(size)));
  }

  private static Optional<ParameterCatalog> catalog(UnitSetSpec spec, Optional<Engine> engine) {
    return engine.flatMap(found -> found.supportedVersion(spec).map(found::parameters));
  }
}
