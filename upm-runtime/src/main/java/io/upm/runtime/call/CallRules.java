package io.upm.runtime.call;

import io.upm.api.GrpcCallSpec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.validation.ActionRules;
import io.upm.runtime.validation.EngineRules;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;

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
