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
    if (from.snapshot() != null && !engine.takesSnapshots()) {
      return List.of(
          new Problem(
              FIELD + ".snapshot",
              from.snapshot(),
              "remove it, because the plugin for %s takes no snapshots"
                  .formatted(engine.descriptor().engine())));
    }
    if (from.needsSnapshot()) {
      return checkWithoutBackup(from, engine);
    }
    Set<String> restoreActions = engine.restorers().keySet();
    String action = from.actionName(restoreActions);
    if (!restoreActions.contains(action)) {
      return List.of(
          new Problem(
              FIELD + ".action",
              action,
              restoreActions.isEmpty()
                  ? "%s has no restore action".formatted(engine.descriptor().engine())
                  : "use a restore action: " + String.join(", ", restoreActions)));
    }
    return from.backup() == null
        ? checkWithoutBackup(from, engine)
        : checkWithBackup(from, engine, action);
  }

  private static List<Problem> checkWithoutBackup(RestoreFromSpec from, Engine engine) {
    GrpcCallSpec call = from.call("", engine.descriptor().engine(), engine.restorers().keySet());
    return ActionRules.check(engine, call).stream().map(RestoreRules::underRestoreFrom).toList();
  }

  /**
   * Missing parameters are not reported, because the Backup may provide them and may not exist yet.
   */
  private static List<Problem> checkWithBackup(RestoreFromSpec from, Engine engine, String action) {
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
        .map(RestoreRules::underRestoreFrom)
        .toList();
  }

  private static Problem underRestoreFrom(Problem problem) {
    return new Problem(
        problem.field().replaceFirst("^spec", FIELD), problem.value(), problem.allowed());
  }
}
