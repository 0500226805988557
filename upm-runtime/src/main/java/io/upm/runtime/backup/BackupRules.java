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

/** What can be wrong with a backup. */
public final class BackupRules {
  private BackupRules() {}

  /** Everything that is wrong, as far as the installed plugins can tell. */
  public static List<Problem> check(BackupSpec spec, EngineRegistry engines) {
    return both(
        CallRules.check(call(spec), engines),
        engines.find(spec.type()).map(engine -> checkAction(engine, spec)).orElse(List.of()));
  }

  /**
   * What can't be changed any more, beyond what the schema's own rules look after; that it is tried
   * can still be wanted.
   */
  public static List<Problem> checkChange(
      BackupSpec before, BackupSpec after, EngineRegistry engines) {
    return both(
        CallRules.sameParameters(call(before), call(after), "Backup"),
        before.verify() == null
            ? engines.find(after.type()).map(engine -> checkVerify(engine, after)).orElse(List.of())
            : List.of());
  }

  /** Everything that is wrong for that engine. */
  static List<Problem> checkFor(Engine engine, BackupSpec spec) {
    return both(ActionRules.check(engine, call(spec)), checkAction(engine, spec));
  }

  /** One sentence about a field is enough. */
  private static List<Problem> both(List<Problem> first, List<Problem> second) {
    Set<String> fields = first.stream().map(Problem::field).collect(Collectors.toSet());
    return Stream.concat(
            first.stream(), second.stream().filter(problem -> !fields.contains(problem.field())))
        .toList();
  }

  private static List<Problem> checkAction(Engine engine, BackupSpec spec) {
    Set<String> makers = engine.backups().keySet();
    return makers.contains(spec.action())
        ? checkVerify(engine, spec)
        : List.of(
            new Problem(
                "spec.action",
                spec.action(),
                makers.isEmpty()
                    ? "%s has no action that makes backups".formatted(spec.type())
                    : "one that makes backups: "
                        + String.join(", ", makers.stream().sorted().toList())));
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

  private static GrpcCallSpec call(BackupSpec spec) {
    return spec.call("", null);
  }
}
