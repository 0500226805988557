package io.upm.runtime.backup;

import io.upm.api.BackupSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.runtime.call.CallRules;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.validation.ActionRules;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates Backups. */
public final class BackupRules {
  private BackupRules() {}

  /** Returns all problems that the installed plugins can detect. */
  public static List<Problem> check(BackupSpec spec, EngineRegistry engines) {
    return merge(
        CallRules.check(call(spec), engines),
        engines.find(spec.type()).map(engine -> checkAction(engine, spec)).orElse(List.of()));
  }

  /** Checks immutable fields beyond the schema's own rules. A test restore may still be added. */
  public static List<Problem> checkChange(
      BackupSpec before, BackupSpec after, EngineRegistry engines) {
    return merge(
        CallRules.sameParameters(call(before), call(after), "Backup"),
        before.verify() == null
            ? engines.find(after.type()).map(engine -> checkVerify(engine, after)).orElse(List.of())
            : List.of());
  }

  /** Returns all problems for one engine. */
  static List<Problem> checkFor(Engine engine, BackupSpec spec) {
    return merge(ActionRules.check(engine, call(spec)), checkAction(engine, spec));
  }

  /** Keeps only the first list's problems for a field that both report. */
  private static List<Problem> merge(List<Problem> first, List<Problem> second) {
    Set<String> fields = first.stream().map(Problem::field).collect(Collectors.toSet());
    return Stream.concat(
            first.stream(), second.stream().filter(problem -> !fields.contains(problem.field())))
        .toList();
  }

  private static List<Problem> checkAction(Engine engine, BackupSpec spec) {
    Set<String> backupActions = engine.backups().keySet();
    return backupActions.contains(spec.action())
            || (spec.takesSnapshot() && engine.takesSnapshots())
        ? checkVerify(engine, spec)
        : List.of(
            new Problem(
                "spec.action",
                spec.action(),
                backupActions.isEmpty()
                    ? "%s has no backup action".formatted(spec.type())
                    : "a backup action: "
                        + String.join(", ", backupActions.stream().sorted().toList())));
  }

  private static List<Problem> checkVerify(Engine engine, BackupSpec spec) {
    if (spec.verify() == null || engine.checks().containsKey(spec.action())) {
      return List.of();
    }
    return List.of(
        new Problem(
            "spec.verify",
            spec.action(),
            engine.checks().isEmpty()
                ? "%s has no action that checks data".formatted(spec.type())
                : "only with actions whose backups can be restored by themselves: "
                    + String.join(", ", engine.checks().keySet().stream().sorted().toList())));
  }

  /** Returns the backup's call, without a unit. */
  public static GrpcCallSpec call(BackupSpec spec) {
    return spec.call("", null);
  }
}
