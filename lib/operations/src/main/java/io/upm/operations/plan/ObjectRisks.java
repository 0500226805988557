package io.upm.operations.plan;

import static io.upm.operations.plan.Risk.Kind.INTERRUPTS_CLIENTS;
import static io.upm.operations.plan.Risk.Kind.LOSES_DATA;
import static io.upm.operations.plan.Risk.Kind.REDUCES_RECOVERY;
import static io.upm.operations.plan.Risk.Kind.WIDENS_ACCESS;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Backup;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.operations.backup.Retention;
import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedPeriod;
import io.upm.spi.activity.EngineActivity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the risks of a write by comparing its object before and after, whichever request caused it.
 * What only a plugin knows, such as a destructive action or a replaced Pod, is added by the caller.
 * Has no side effects.
 */
public final class ObjectRisks {
  private static final int NAMED_BACKUPS = 10;
  private static final List<String> SERVICE_TYPES = List.of("NodePort", "LoadBalancer");

  private final String object;
  private final JsonNode before;
  private final JsonNode after;
  private final boolean deletes;
  private final List<Risk> risks = new ArrayList<>();

  private ObjectRisks(String object, JsonNode before, JsonNode after) {
    this.object = object;
    this.before = before.path("spec");
    this.after = after.path("spec");
    this.deletes = after.isEmpty();
  }

  /**
   * @param before an empty object for a creation, as is {@code after} for a deletion
   */
  public static List<Risk> between(String kind, String name, JsonNode before, JsonNode after) {
    var found =
        new ObjectRisks(
            kind.equals("GrpcCall")
                ? "The action " + after.at("/spec/action").asText()
                : kind + " " + name,
            before,
            after);
    found.checkNewState(kind);
    if (!before.isEmpty()) {
      found.checkExisting(kind);
      found.add(
          changesAnnotation(Names.ANNOTATION_RESTART, before, after),
          INTERRUPTS_CLIENTS,
          "is restarted");
      found.add(
          changesAnnotation(Names.ANNOTATION_ROTATE_PASSWORD, before, after),
          INTERRUPTS_CLIENTS,
          "gets a new password, which its clients must read");
    }
    return List.copyOf(found.risks);
  }

  /** Names the backups that a UnitSet's shorter retention deletes at once. */
  public static Optional<Risk> ofExpiringBackups(
      JsonNode before, JsonNode after, Supplier<List<Backup>> backupsOfNamespace, Instant now) {
    String period = retention(after.path("spec"));
    if (!after.path("spec").has("backup")
        || before.isEmpty()
        || hours(period) == 0
        || hours(period) >= hours(retention(before.path("spec")))) {
      return Optional.empty();
    }
    String schedule = Names.backupSchedule(after.at("/metadata/name").asText());
    List<Backup> all = backupsOfNamespace.get();
    List<Backup> expired =
        Retention.expired(
            all.stream()
                .filter(backup ->
                    schedule.equals(
                        backup.getMetadata().getLabels().get(Names.LABEL_BACKUP_SCHEDULE)))
                .toList(),
            new BackupScheduleSpec.RetentionSpec(null, period),
            now);
    return expired.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Risk(
                REDUCES_RECOVERY,
                "These backups expire at once, unless a later one is based on them: %s%s."
                    .formatted(
                        expired.stream()
                            .limit(NAMED_BACKUPS)
                            .map(backup -> backup.getMetadata().getName())
                            .collect(Collectors.joining(", ")),
                        expired.size() > NAMED_BACKUPS
                            ? ", and %d older ones".formatted(expired.size() - NAMED_BACKUPS)
                            : "")));
  }

  /** Adds a loss that only the planner knows of, unless the writes show one. */
  public static void addDataLoss(List<Risk> risks, String object) {
    if (risks.stream().noneMatch(risk -> risk.kind() == LOSES_DATA)) {
      risks.add(new Risk(LOSES_DATA, "Data of %s may be lost.".formatted(object)));
    }
  }

  private static boolean changesAnnotation(String key, JsonNode before, JsonNode after) {
    JsonNode value = after.at("/metadata/annotations").path(key);
    return !value.isMissingNode() && !value.equals(before.at("/metadata/annotations").path(key));
  }

  private void checkNewState(String kind) {
    switch (kind) {
      case "RoleBinding", "ClusterRoleBinding" -> add(!deletes, WIDENS_ACCESS, "grants a role");
      case "Database" ->
          add(
              !deletes && changes("/owner"),
              WIDENS_ACCESS,
              "names an owner. If UPM creates that user, it gets full access to the data, and on some engines it can also create other databases");
      case "DatabaseUser" ->
          add(
              !deletes
                  && (before.isMissingNode()
                      || changes("/host", "/options")
                      || !privileges(before).containsAll(privileges(after))),
              WIDENS_ACCESS,
              "may get further privileges");
      case "GrpcCall" ->
          add(
              before.isMissingNode()
                  && (turnsOn("/stopEngine")
                      || EngineActivity.SESSION_ACTIONS.contains(after.path("action").asText())),
              INTERRUPTS_CLIENTS,
              "interrupts sessions");
      case "UnitSet" ->
          add(
              Stream.of("/externalService", "/unitService", "/topology/service", "/proxy/service")
                  .anyMatch(service -> exposure(after.at(service)) > exposure(before.at(service))),
              WIDENS_ACCESS,
              "becomes reachable from outside the cluster");
      default -> {}
    }
  }

  private void checkExisting(String kind) {
    switch (kind) {
      case "UnitSet" -> checkSet();
      case "Unit", "Pod" ->
          add(
              deletes || changes("/template") || turnsOff("/startup"),
              INTERRUPTS_CLIENTS,
              "is stopped or restarted");
      case "PersistentVolumeClaim" -> add(deletes, LOSES_DATA, "is deleted");
      case "Backup" -> add(turnsOn("/discard"), REDUCES_RECOVERY, "is deleted from its bucket");
      case "Database" ->
          add(
              deletes && before.path("deletionPolicy").asText().equals("Delete"),
              LOSES_DATA,
              "is dropped");
      case "BackupStore" ->
          add(
              !deletes && changes("/bucket", "/prefix", "/endpoint"),
              REDUCES_RECOVERY,
              "leads to another place, which may lack its backups");
      case "Upgrade" ->
          add(
              deletes
                  ? List.of("Cutover", "Finish").contains(before.path("stage").asText())
                  : changes("/stage", "/attempt"),
              INTERRUPTS_CLIENTS,
              "may pause the writes, and disconnect the clients");
      case "Plugin", "Project", "GrpcCall", "DatabaseUser" -> {}
      // The kinds of topologies come from plugins, and share these fields.
      default -> {
        add(
            changes("/source", "/primary", "/promotion"),
            INTERRUPTS_CLIENTS,
            "changes the roles of its units");
        add(fenced(after) > fenced(before), INTERRUPTS_CLIENTS, "takes a unit out of service");
      }
    }
  }

  private void checkSet() {
    boolean shrinks = !deletes && after.path("units").asInt() < before.path("units").asInt();
    add(deletes || turnsOn("/hibernate"), INTERRUPTS_CLIENTS, "disconnects all clients");
    add(
        !deletes && before.has("standbyOf") != after.has("standbyOf"),
        INTERRUPTS_CLIENTS,
        "may switch roles with a set in another cluster");
    add(
        shrinks || (!deletes && before.has("proxy") && !after.has("proxy")),
        INTERRUPTS_CLIENTS,
        "disconnects the clients of its removed units");
    add(
        deletes ? deletesPvcs(before, "whenDeleted") : shrinks && deletesPvcs(after, "whenScaled"),
        LOSES_DATA,
        "deletes volumes");
    add(before.has("backup") && !after.has("backup"), REDUCES_RECOVERY, "is no longer backed up");
    if (deletes) {
      return;
    }
    checkDetachment();
    add(
        before.has("networkPolicy") && changes("/networkPolicy"),
        WIDENS_ACCESS,
        "may admit further clients");
    add(
        Stream.of("/deletionProtection", "/finalBackup")
            .anyMatch(guard -> before.at(guard).asBoolean() && !after.at(guard).asBoolean()),
        REDUCES_RECOVERY,
        "loses a safeguard against its deletion");
    if (before.has("backup")) {
      add(turnsOff("/backup/archiveLogs"), REDUCES_RECOVERY, "loses point-in-time recovery");
      add(
          after.has("backup") && changes("/backup/store"),
          REDUCES_RECOVERY,
          "has no backup in its new store yet");
      add(
          after.has("backup") && hours(retention(after)) < hours(retention(before)),
          REDUCES_RECOVERY,
          "deletes its backups and logs after %s instead of %s"
              .formatted(retention(after), retention(before)));
    }
  }

  private void checkDetachment() {
    add(
        before.has("standbyOf") && turnsOn("/standbyOf/detach"),
        REDUCES_RECOVERY,
        "no longer protects its source");
    // A set stays detached without the field, so the previous value may be missing.
    boolean attaches = !before.isEmpty() && turnsOff("/standbyOf/detach");
    add(attaches, INTERRUPTS_CLIENTS, "becomes read-only if it is detached");
    add(attaches, LOSES_DATA, "sets aside what was written to it while it was detached");
  }

  private static String retention(JsonNode spec) {
    return TypedPeriod.normalize(spec.at("/backup/keepFor").asText(SetBackupSpec.DEFAULT_KEEP_FOR));
  }

  private static long hours(String period) {
    return TypedDuration.parse(period).map(Duration::toHours).orElse(0L);
  }

  private static boolean deletesPvcs(JsonNode spec, String when) {
    return spec.path("persistentVolumeClaimRetentionPolicy").path(when).asText().equals("Delete");
  }

  private static int exposure(JsonNode service) {
    return SERVICE_TYPES.indexOf(service.path("type").asText());
  }

  private static long fenced(JsonNode spec) {
    return spec.findValues("isolated").stream().filter(JsonNode::asBoolean).count();
  }

  private static List<String> privileges(JsonNode spec) {
    return spec.path("grants")
        .valueStream()
        .flatMap(grant ->
            grant
                .path("privileges")
                .valueStream()
                .map(privilege -> privilege + " on " + grant.path("database")))
        .toList();
  }

  private boolean changes(String... fields) {
    return Stream.of(fields).anyMatch(field -> !before.at(field).equals(after.at(field)));
  }

  private boolean turnsOn(String fieldThatDefaultsToOff) {
    return !before.at(fieldThatDefaultsToOff).asBoolean()
        && after.at(fieldThatDefaultsToOff).asBoolean();
  }

  private boolean turnsOff(String fieldThatDefaultsToOn) {
    return before.at(fieldThatDefaultsToOn).asBoolean(true)
        && !after.at(fieldThatDefaultsToOn).asBoolean(true);
  }

  private void add(boolean applies, Risk.Kind kind, String predicate) {
    if (applies) {
      risks.add(new Risk(kind, "%s %s.".formatted(object, predicate)));
    }
  }
}
