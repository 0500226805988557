package io.upm.runtime.validation;

import io.upm.api.BackupStoreSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Set;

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
    Set<String> accepted = engine.actionParameters(spec.action());
    List<Problem> problems =
        DocumentedParameters.findReplaced(spec.action(), spec.parameterTree(), accepted)
            .map(List::of)
            .orElseGet(() ->
                engine.checkAction(
                    spec.action(), DocumentedParameters.translate(spec.parameterTree(), accepted)));
    // The store provides the destination when the call starts.
    return spec.store() == null || spec.parameterTree().has(BackupStoreSpec.DESTINATION)
        ? problems
        : problems.stream()
            .filter(one -> !one.field().equals("spec.parameters." + BackupStoreSpec.DESTINATION))
            .toList();
  }
}
