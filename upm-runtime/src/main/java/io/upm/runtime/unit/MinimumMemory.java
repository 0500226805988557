package io.upm.runtime.unit;

import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.api.UnitSetSpec;
import io.upm.operations.unit.EngineReport;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.validation.ResourceRules;
import io.upm.runtime.validation.Sizes;
import io.upm.spi.Problem;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Health;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a memory limit from being lowered below what a Unit's data needs, because its engine would
 * be killed at every start. Has no side effects.
 */
public final class MinimumMemory {
  private MinimumMemory() {}

  /** Returns the need as a quantity. It stays while the engine isn't ready, also without a Pod. */
  static Optional<String> quantity(UnitView view) {
    Optional<Health> ready =
        view.currentReport().map(AgentView.Report::health).filter(Health::ready);
    return ready.isPresent()
        ? ready.map(health -> health.facts().get(Health.MINIMUM_MEMORY))
        : recorded(view.unit());
  }

  /** Returns a problem if the spec lowers the limit of one of these Units too far. */
  public static Optional<Problem> check(UnitSetSpec spec, List<Unit> units) {
    Limits desired = ResourceRules.limits(spec.resources());
    return units.stream()
        .max(Comparator.comparingLong(MinimumMemory::lowestLimit))
        .filter(unit -> desired.memoryBytes() > 0 && desired.memoryBytes() < lowestLimit(unit))
        .map(unit ->
            new Problem(
                "spec.resources.limits.memory",
                desired.memoryMiB() + "Mi",
                "use at least %dMi, which the data of %s needs, or delete data first. Until then the units stay as they are"
                    .formatted(
                        Math.ceilDiv(lowestLimit(unit), 1 << 20), unit.getMetadata().getName())));
  }

  /** The current limit is always allowed, so that reverting a change heals the set. */
  private static long lowestLimit(Unit unit) {
    long current =
        EngineContainer.of(unit)
            .map(engine -> engine.container().getResources())
            .map(resources -> resources.getLimits().get("memory"))
            .flatMap(limit -> Sizes.parse(Sizes.text(limit)))
            .map(BigDecimal::longValue)
            .orElse(Long.MAX_VALUE);
    return Math.min(
        current, recorded(unit).flatMap(Sizes::parse).map(BigDecimal::longValue).orElse(0L));
  }

  private static Optional<String> recorded(Unit unit) {
    return EngineReport.of(unit).minimumMemory();
  }
}
