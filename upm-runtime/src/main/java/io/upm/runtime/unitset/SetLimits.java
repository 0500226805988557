package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.api.ObjectLimits;
import io.upm.api.SizeLimits;
import io.upm.api.Unit;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.validation.SetRules;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Checks that the Units of a set fit into Kubernetes and into the runtime. It measures a Unit as it
 * would be created, so it covers every field that ends up there. A set whose Units are already over
 * a limit may keep their size and number. Has no side effects.
 */
public final class SetLimits {
  /** {@link Rollback} keeps a template in an annotation. Linux allows 128 KiB for one variable. */
  public static final int MAX_TEMPLATE_BYTES = 64 << 10;

  /** Leaves {@link Rollback} its share of the 256 KiB that Kubernetes allows for annotations. */
  public static final int MAX_UNIT_METADATA_BYTES = 150 << 10;

  public static final int MAX_ALL_UNITS_BYTES = 8 << 20;

  /** The configuration of each unit lists all units. */
  private static final int PEER_BYTES = 128;

  private static final String VALUE = "...";

  private SetLimits() {}

  private record UnitSize(long template, long metadata, long spec) {
    static UnitSize of(Unit unit) {
      JsonNode spec = ((ObjectNode) CanonicalJson.tree(unit.getSpec())).without("failedTemplate");
      JsonNode metadata = CanonicalJson.tree(unit.getMetadata());
      if (metadata.path("annotations") instanceof ObjectNode annotations) {
        annotations.remove(Names.ANNOTATION_PREVIOUS_TEMPLATE);
      }
      return new UnitSize(
          SizeLimits.bytes(spec.path("template")),
          SizeLimits.bytes(metadata.path("labels"))
              + SizeLimits.bytes(metadata.path("annotations")),
          SizeLimits.bytes(spec));
    }

    long ofAll(int units) {
      return units * (metadata + spec + (long) units * PEER_BYTES);
    }
  }

  /**
   * @param existing the set's Units, which are only read if a limit is exceeded
   */
  public static Optional<Problem> check(SetPlan plan, Supplier<List<Unit>> existing) {
    Unit unit = UnitObjects.newUnit(plan, 0);
    return check(plan, unit, List.of()).flatMap(_ -> check(plan, unit, existing.get()));
  }

  private static Optional<Problem> check(SetPlan plan, Unit unit, List<Unit> existing) {
    UnitSize size = UnitSize.of(unit);
    if (SizeLimits.exceeds(
        size.template(), MAX_TEMPLATE_BYTES, largest(existing, UnitSize::template))) {
      ObjectNode spec = (ObjectNode) CanonicalJson.tree(plan.spec());
      return problem(
          SizeLimits.largestField("spec", spec.without("parameters")),
          SizeLimits.describe("the Pod template of a unit", size.template(), MAX_TEMPLATE_BYTES)
              + ". Put long texts into a ConfigMap, and mount it");
    }
    if (SizeLimits.exceeds(
        size.metadata(), MAX_UNIT_METADATA_BYTES, largest(existing, UnitSize::metadata))) {
      boolean parameters =
          2 * SizeLimits.bytes(CanonicalJson.tree(plan.spec().parameters())) > size.metadata();
      return problem(
          parameters ? "spec.parameters" : "metadata",
          SizeLimits.describe(
              "the text of the set's parameters, labels and annotations",
              size.metadata(),
              MAX_UNIT_METADATA_BYTES));
    }
    JsonNode spec = CanonicalJson.tree(unit.getSpec());
    if (SizeLimits.exceeds(
        size.spec(), SizeLimits.MAX_DERIVED_SPEC_BYTES, largest(existing, UnitSize::spec))) {
      return problem(
          "spec",
          SizeLimits.describe(
              "the spec of a unit", size.spec(), SizeLimits.MAX_DERIVED_SPEC_BYTES));
    }
    return ObjectLimits.firstExcess(Map.of("spec", spec))
        .flatMap(excess -> problem("spec", excess.limit() + ", also in each unit"))
        .or(() -> checkCount(plan.spec().units(), size, existing));
  }

  /** Checks a new number of units, which will be like the existing ones. */
  public static Optional<Problem> checkScale(int units, List<Unit> existing) {
    return existing.stream()
        .findFirst()
        .flatMap(unit -> checkCount(units, UnitSize.of(unit), existing));
  }

  private static Optional<Problem> checkCount(int units, UnitSize size, List<Unit> existing) {
    long stored = largest(existing, one -> one.ofAll(existing.size()));
    long limit =
        stored > MAX_ALL_UNITS_BYTES
            ? stored + (long) existing.size() * SizeLimits.SMALL_EDIT_BYTES
            : MAX_ALL_UNITS_BYTES;
    int most = Math.min(units, SetRules.MAXIMUM_UNITS);
    while (size.ofAll(most) > limit) {
      most--;
    }
    return most >= Math.min(units, SetRules.MAXIMUM_UNITS)
        ? Optional.empty()
        : Optional.of(
            new Problem(
                "spec.units",
                Integer.toString(units),
                "use at most %d units of this size, because all units of a set may have %d MiB"
                    .formatted(most, MAX_ALL_UNITS_BYTES >> 20)));
  }

  private static long largest(List<Unit> units, ToLongFunction<UnitSize> measure) {
    return units.stream().map(UnitSize::of).mapToLong(measure).max().orElse(0);
  }

  private static Optional<Problem> problem(String field, String allowed) {
    return Optional.of(new Problem(field, VALUE, allowed));
  }
}
