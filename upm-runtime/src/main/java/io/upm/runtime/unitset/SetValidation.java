package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.connection.ExposureWarning;
import io.upm.runtime.unit.UnitDocuments;
import io.upm.runtime.unit.UnitRules;
import io.upm.runtime.unit.UnitSubject;
import io.upm.runtime.validation.OutsideAccess;
import io.upm.runtime.validation.ParameterValues;
import io.upm.runtime.validation.SetRules;
import io.upm.runtime.validation.SetSubject;
import io.upm.runtime.validation.Sizes;
import io.upm.spi.Problem;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Validates a UnitSet: first against the rules, then whether its engine can be configured. Has no
 * side effects.
 */
public final class SetValidation {
  private SetValidation() {}

  /** A valid UnitSet, or its problems. */
  public sealed interface Verdict {
    /** The set is valid. */
    record Valid(SetPlan plan) implements Verdict {}

    /** The set is invalid. */
    record Invalid(List<Problem> problems) implements Verdict {}
  }

  /** Validates a set for a caller that doesn't know its Units. */
  public static Verdict validate(
      UnitSet set, SetSubject subject, SortedMap<String, Integer> sharedPorts) {
    return validate(set, subject, sharedPorts, List.of());
  }

  static Verdict validate(
      UnitSet written, SetSubject given, SortedMap<String, Integer> sharedPorts, List<Unit> units) {
    UnitSet set = AmbiguousValues.withMinutes(written, given.engine(), units);
    SetSubject subject = given.withSpec(set.getSpec());
    List<Problem> problems = SetRules.check(subject);
    Optional<SetSubject.SupportedVersion> served = subject.supportedVersion();
    // Continue without the invalid parameters, so that problems of the others are reported too.
    Optional<SortedMap<String, JsonNode>> parameters =
        ParameterValues.withoutRejected(problems, subject.spec().parameters());
    if (served.isEmpty() || parameters.isEmpty()) {
      return new Verdict.Invalid(problems);
    }
    var plan = new SetPlan(set, served.get().engine(), served.get().version(), sharedPorts);
    List<Problem> all =
        Stream.concat(problems.stream(), checkConfig(plan, parameters.get()).stream())
            .distinct()
            .toList();
    return all.isEmpty() ? new Verdict.Valid(plan) : new Verdict.Invalid(all);
  }

  /** Returns the engine's warnings about a valid set. */
  public static List<String> warnings(SetPlan plan) {
    UnitSetSpec spec = plan.set().getSpec();
    long volumeBytes =
        spec.storages().stream()
            .filter(
                storage -> storage.name().equals(plan.engine().descriptor().dataVolume().name()))
            .flatMap(storage -> Sizes.bytes(storage.size()).stream())
            .mapToLong(BigDecimal::longValue)
            .findFirst()
            .orElse(0);
    return Stream.concat(
            UnitRules.warnings(plan.engine(), document(plan, spec.parameters()), volumeBytes)
                .stream(),
            Stream.concat(
                OutsideAccess.warning(spec, plan.engine().descriptor()).stream(),
                ExposureWarning.of(plan.set(), plan.engine()).stream()))
        .toList();
  }

  /** Returns what is refused when a set is created, and is only a warning for an existing one. */
  public static List<Problem> problemsOfNewSet(SetPlan plan) {
    return OutsideAccess.problem(plan.spec(), plan.engine().descriptor()).stream().toList();
  }

  private static List<Problem> checkConfig(SetPlan plan, Map<String, JsonNode> parameters) {
    return UnitRules.checkConfig(plan.engine(), document(plan, parameters));
  }

  /** All units are configured alike, so the first stands for them. */
  private static InstanceDocument document(SetPlan plan, Map<String, JsonNode> parameters) {
    Unit unit = UnitObjects.newUnit(plan, 0);
    EngineContainer container = EngineContainer.of(unit).orElseThrow();
    return UnitDocuments.of(
        new UnitSubject(
            unit,
            container,
            plan.engine(),
            plan.version(),
            parameters,
            plan.sharedPorts(),
            /* clusterId= */ Optional.empty()));
  }
}
