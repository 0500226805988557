package io.upm.runtime.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.GrpcCallSpec;
import io.upm.api.RestoreFromSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupDescriptor;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates {@code restoreFrom}. */
public final class RestoreRules {
  private static final String FIELD = "spec.restoreFrom";

  private RestoreRules() {}

  /** Returns all problems for that engine. */
  public static List<Problem> check(@Nullable RestoreFromSpec from, Engine engine) {
    if (from == null) {
      return List.of();
    }
    Set<String> restorers = engine.restorers().keySet();
    String action = from.actionName(restorers);
    if (!restorers.contains(action)) {
      return List.of(
          new Problem(
              FIELD + ".action",
              action,
              restorers.isEmpty()
                  ? "%s has no restore action".formatted(engine.descriptor().engine())
                  : "use a restore action: " + String.join(", ", restorers)));
    }
    return from.backup() == null ? parameters(from, engine) : beside(from, engine, action);
  }

  private static List<Problem> parameters(RestoreFromSpec from, Engine engine) {
    return ActionRules.check(engine, from.call("", engine.descriptor().engine())).stream()
        .map(RestoreRules::here)
        .toList();
  }

  /**
   * Missing parameters are not reported, because the Backup may provide them and may not exist yet.
   */
  private static List<Problem> beside(RestoreFromSpec from, Engine engine, String action) {
    JsonNode given = from.parameterTree();
    if (given.has(BackupDescriptor.SOURCE)) {
      return List.of(
          new Problem(
              FIELD + ".parameters." + BackupDescriptor.SOURCE,
              given.path(BackupDescriptor.SOURCE).asText(),
              "omit it, because %s.backup already determines the backup's location"
                  .formatted(FIELD)));
    }
    String type = engine.descriptor().engine();
    return ActionRules.check(
            engine, new GrpcCallSpec("", type, action, given, null, null, null, null, null))
        .stream()
        .filter(problem -> !problem.value().isEmpty())
        .map(RestoreRules::here)
        .toList();
  }

  private static Problem here(Problem problem) {
    return new Problem(
        problem.field().replaceFirst("^spec", FIELD), problem.value(), problem.allowed());
  }
}
