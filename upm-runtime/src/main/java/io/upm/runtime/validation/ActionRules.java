package io.upm.runtime.validation;

import io.upm.api.BackupStoreSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import java.util.List;

/** Validates a call to one of an engine's actions. */
public final class ActionRules {
  private ActionRules() {}

  /** Returns all problems of the call for that engine. */
  public static List<Problem> check(Engine engine, GrpcCallSpec spec) {
    var parameters = spec.parameters();
    if (parameters != null && !parameters.isNull() && !parameters.isObject()) {
      return List.of(
          new Problem(
              "spec.parameters", parameters.toString(), "use a map of parameter names to values"));
    }
    List<Problem> problems = engine.checkAction(spec.action(), spec.parameterTree());
    // The store provides the destination when the call starts.
    return spec.store() == null || spec.parameterTree().has(BackupStoreSpec.DESTINATION)
        ? problems
        : problems.stream()
            .filter(one -> !one.field().equals("spec.parameters." + BackupStoreSpec.DESTINATION))
            .toList();
  }
}
