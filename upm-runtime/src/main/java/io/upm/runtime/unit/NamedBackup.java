package io.upm.runtime.unit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.GrpcCallSpec;
import io.upm.api.RestoreFromSpec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.validation.ActionRules;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the restore call for the Backup that {@code restoreFrom} names. Has no side effects. */
public final class NamedBackup {
  private static final String CHOOSE_ANOTHER =
      "name another Backup in spec.restoreFrom of the UnitSet";

  private final RestoreFromSpec from;
  private final Engine engine;

  private NamedBackup(RestoreFromSpec from, Engine engine) {
    this.from = from;
    this.engine = engine;
  }

  /** The restore call for a Unit, or the reason why there is none. */
  sealed interface Verdict {
    record Restorable(GrpcCallSpec call) implements Verdict {}

    record Blocked(Awaited awaited) implements Verdict {}
  }

  static Verdict judge(RestoreFromSpec from, Optional<Backup> backup, Engine engine, String unit) {
    var named = new NamedBackup(from, engine);
    return backup
        .map(found -> named.judge(found, unit))
        .orElseGet(() ->
            blocked(
                "Backup %s doesn't exist".formatted(from.backup()),
                "create it, or " + CHOOSE_ANOTHER));
  }

  private Verdict judge(Backup backup, String unit) {
    BackupSpec spec = backup.getSpec();
    String type = engine.descriptor().engine();
    if (!spec.type().equals(type)) {
      return unusable(
          "is for engine \"%s\", but this Unit runs \"%s\"".formatted(spec.type(), type));
    }
    if (spec.takesSnapshot()) {
      return blocked(
          "can't restore: Backup %s is a snapshot".formatted(from.backup()),
          "delete the UnitSet with its volumes, and name the Backup in spec.restoreFrom.snapshot of a new one");
    }
    BackupStatus status = backup.getStatus();
    if (spec.discarded()
        || backup.getMetadata().getDeletionTimestamp() != null
        || (status != null && status.phase() == Phase.DISCARDING)) {
      return unusable("is being deleted");
    }
    if (status == null || !status.finished()) {
      String message = status == null || status.message() == null ? "" : ": " + status.message();
      return blocked("waiting for Backup %s to finish%s".formatted(from.backup(), message), "");
    }
    if (status.phase() != Phase.SUCCEEDED || status.location() == null) {
      return unusable("did not succeed: " + status.message());
    }
    String base = status.values().get(BackupDescriptor.BASE);
    // A plugin that supports test restores assembles a chain of incremental backups itself.
    if (base != null && !engine.checks().containsKey(spec.action())) {
      return unusable(
          "is incremental and can't be restored by itself; its base is at %s".formatted(base));
    }
    GrpcCallSpec call = call(from, engine, spec, status.location(), unit);
    List<Problem> problems = ActionRules.check(engine, call);
    return problems.isEmpty()
        ? new Verdict.Restorable(call)
        : unusable(
            "and spec.restoreFrom don't form a valid restore: "
                + problems.stream().map(Problem::sentence).collect(Collectors.joining("; ")));
  }

  /** Uses the backup's parameters that the restore action accepts, overridden by the given ones. */
  public static GrpcCallSpec call(
      RestoreFromSpec from, Engine engine, BackupSpec spec, String location, String unit) {
    Map<String, Set<String>> restorers = engine.restorers();
    String action = from.actionName(restorers.keySet());
    Set<String> accepted = restorers.getOrDefault(action, Set.of());
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    JsonNode backupParameters = spec.parameters();
    if (backupParameters != null) {
      backupParameters.properties().stream()
          .filter(one -> accepted.contains(one.getKey()))
          .forEach(one -> parameters.set(one.getKey(), one.getValue()));
    }
    from.parameterTree().properties().forEach(one -> parameters.set(one.getKey(), one.getValue()));
    parameters.put(BackupDescriptor.SOURCE, location);
    return from.call(unit, spec, action, parameters);
  }

  private Verdict unusable(String reason) {
    return blocked("can't restore: Backup %s %s".formatted(from.backup(), reason), CHOOSE_ANOTHER);
  }

  private static Verdict blocked(String predicate, String unblock) {
    return new Verdict.Blocked(new Awaited(predicate, unblock));
  }
}
