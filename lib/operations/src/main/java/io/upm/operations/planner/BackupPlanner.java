package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupSpec;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.SetBackupSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.UnitSet;
import io.upm.api.VerifySpec;
import io.upm.operations.ViewException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Plans a Backup that is like the set's scheduled ones, unless the user chooses otherwise.
 *
 * @param schedule the BackupSchedule of the set's {@code spec.backup}
 * @param engine is asked only if nothing else names the action
 */
public record BackupPlanner(
    UnitSet set, Optional<BackupSchedule> schedule, Supplier<KnownEngine> engine) {
  private static final DateTimeFormatter SECOND =
      DateTimeFormatter.ofPattern("yyMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The user's choices. With {@code keep}, the set's retention doesn't apply. */
  public record Request(
      String name,
      String store,
      Optional<String> action,
      JsonNode parameters,
      boolean keep,
      boolean verify) {}

  /** Refuses a set whose Backup could not start. */
  public BackupPlanner {
    if (set.getSpec().hibernate()
        || (set.getStatus() != null && "Stopped".equals(set.getStatus().state()))) {
      throw ViewException.remediedBy(
          "start",
          "UnitSet %s is stopped or hibernated, and a backup needs a running unit."
              .formatted(set.getMetadata().getName()),
          "Start it first: upm start %s -n %s"
              .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace()));
    }
  }

  public static String defaultName(String set, Instant now) {
    return set + "-" + SECOND.format(now);
  }

  public OperationPlan plan(Request request) {
    String owner = set.getMetadata().getName();
    String action = request.action().or(this::defaultAction).orElseThrow(this::noDefaultAction);
    ObjectNode manifest =
        JsonNodeFactory.instance
            .objectNode()
            .put("apiVersion", HasMetadata.getApiVersion(Backup.class))
            .put("kind", "Backup");
    manifest
        .putObject("metadata")
        .put("name", request.name())
        .put("namespace", set.getMetadata().getNamespace());
    ObjectNode spec =
        manifest
            .putObject("spec")
            .put("unitSet", owner)
            .put("type", set.getSpec().type())
            .put("action", action)
            .put("store", request.store());
    if (!request.parameters().isEmpty()) {
      spec.set("parameters", request.parameters());
    }
    if (request.verify()) {
      spec.putObject("verify");
    }
    // A backup of another kind, such as that of one database, must not replace a scheduled one.
    if (!request.keep()
        && request.parameters().isEmpty()
        && policy().filter(policy -> policy.store().equals(request.store())).isPresent()
        && defaultAction().equals(Optional.of(action))) {
      manifest
          .withObject("/metadata/labels")
          .put(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule(owner));
    }
    return new OperationPlan().write(ObjectWrite.create(Backup.class, manifest));
  }

  /**
   * Plans a snapshot. It expires with the set's scheduled ones, if there are any and it isn't kept.
   */
  public OperationPlan snapshot(String name, boolean keep, boolean verify) {
    var backup = new Backup();
    backup.getMetadata().setName(name);
    backup.getMetadata().setNamespace(set.getMetadata().getNamespace());
    backup.setSpec(
        BackupSpec.snapshotOf(
            set, /* unit= */ null, verify ? new VerifySpec(List.of(), null, null) : null));
    boolean expires = !keep && policy().map(SetBackupSpec::snapshots).isPresent();
    if (expires) {
      backup
          .getMetadata()
          .setLabels(
              Map.of(
                  Names.LABEL_BACKUP_SCHEDULE,
                  Names.snapshotSchedule(set.getMetadata().getName())));
    }
    return new OperationPlan()
        .warnIf(
            !keep && !expires,
            "The set has no spec.backup.snapshots, so this snapshot stays until its Backup is deleted.")
        .write(ObjectWrite.create(Backup.class, backup));
  }

  private Optional<SetBackupSpec> policy() {
    return Optional.ofNullable(set.getSpec().backup());
  }

  /**
   * Only the schedule shows the default of a set, because it depends on when the set was created.
   */
  private Optional<String> defaultAction() {
    String mode =
        Optional.ofNullable(set.effectiveSpec().topology()).map(SetTopologySpec::mode).orElse("");
    return schedule
        .filter(found -> Owners.controls(set, found))
        .map(found -> found.getSpec().backup().action())
        .or(() -> policy().map(SetBackupSpec::action))
        .or(() -> engine.get().mode(mode).map(EngineSpec.Mode::backupAction))
        .or(() -> engine.get().traits().map(traits -> traits.backupActions().get(mode)));
  }

  private ViewException noDefaultAction() {
    EngineSpec spec = engine.get().spec();
    List<String> actions =
        spec.actions().stream()
            .filter(action -> action.purpose().equals(EngineSpec.Action.BACKUP))
            .map(EngineSpec.Action::name)
            .toList();
    return actions.isEmpty()
        ? new ViewException(ViewException.Kind.REFUSED, "%s has no backups".formatted(spec.type()))
        : new ViewException(
            ViewException.Kind.INVALID,
            "--action: %s has no backup of a whole set in this mode. These actions back up one unit: %s"
                .formatted(spec.type(), String.join(", ", actions)));
  }
}
