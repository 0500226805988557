package io.upm.runtime.call;

import io.upm.api.EngineContainer;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.operations.planner.InPlaceRestore;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.validation.ActionRules;
import io.upm.runtime.validation.EngineRules;
import io.upm.spi.Problem;
import io.upm.spi.engine.Mode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Validates GrpcCalls. */
public final class CallRules {
  private CallRules() {}

  /** Returns all problems that the installed plugins can detect. */
  public static List<Problem> check(GrpcCallSpec spec, EngineRegistry engines) {
    Optional<Engine> engine = engines.find(spec.type());
    if (engine.isEmpty()) {
      List<String> types =
          engines.all().stream().map(one -> one.descriptor().engine()).sorted().toList();
      return List.of(EngineRules.typeProblem(spec.type(), types));
    }
    return ActionRules.check(engine.get(), spec);
  }

  /**
   * Checks that a call doesn't stop its unit for a restore that the plugin would then refuse. The
   * set may be scaled while the call waits, so this is checked until the call starts.
   *
   * @param units lists the Units of the namespace
   */
  static Optional<Problem> checkStop(
      GrpcCallSpec spec, Unit unit, Engine engine, Supplier<Stream<Unit>> units) {
    Optional<String> set = UnitLabels.set(unit);
    if (!spec.stopsEngine() || set.isEmpty() || !engine.restorers().containsKey(spec.action())) {
      return Optional.empty();
    }
    long size = units.get().filter(one -> UnitLabels.set(one).equals(set)).count();
    return InPlaceRestore.findObstacle(set.get(), size, kindsOf(unit, engine))
        .map(message -> new Problem("spec.stopEngine", "true", message));
  }

  /** Returns the topology kind of the unit's mode, if it has one. */
  private static List<EngineSpec.Topology> kindsOf(Unit unit, Engine engine) {
    String name = EngineContainer.of(unit).map(container -> container.modeIn(unit)).orElse("");
    String kind =
        engine.descriptor().modes().stream()
            .filter(mode -> name.isEmpty() || mode.name().equals(name))
            .findFirst()
            .map(Mode::topologyKind)
            .orElse("");
    return engine.topologyKinds().stream().filter(one -> one.kind().equals(kind)).toList();
  }

  /**
   * Checks that the parameters are unchanged. The schema's rules cover the other fields, but cannot
   * see into this one.
   */
  public static List<Problem> checkChange(GrpcCallSpec before, GrpcCallSpec after) {
    return sameParameters(before, after, "GrpcCall");
  }

  /**
   * Like {@link #checkChange}, for a kind that embeds a call's fields.
   *
   * @param kind the kind that the user must create another object of
   */
  public static List<Problem> sameParameters(GrpcCallSpec before, GrpcCallSpec after, String kind) {
    return before.parameterTree().equals(after.parameterTree())
        ? List.of()
        : List.of(
            new Problem(
                "spec.parameters",
                after.parameterTree().toString(),
                "they can't be changed: create another " + kind));
  }
}
