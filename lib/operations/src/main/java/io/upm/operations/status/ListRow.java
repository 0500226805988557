package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyReasons;
import io.upm.operations.DurationText;
import io.upm.operations.Fields;
import io.upm.operations.coverage.Coverage;
import io.upm.operations.coverage.CoverageLimits;
import io.upm.operations.coverage.SetCoverage;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One row of {@code upm get}.
 *
 * @param ready {@code 2/3} for a set, otherwise {@code yes} or {@code no}
 * @param role the observed role; empty if it has none
 * @param details engine, version and mode; for a unit, its node
 * @param message why it isn't ready; for a ready set, whether it lacks a backup
 */
public record ListRow(
    String namespace,
    String kind,
    String name,
    String ready,
    String role,
    String details,
    String age,
    String message) {
  private static final String READY = ConditionTypes.READY;

  /** Builds the row for an object of any UPM kind. */
  public static ListRow of(GenericKubernetesResource object, Instant now) {
    return switch (object.getKind()) {
      case "UnitSet" -> set(object, now);
      case "Unit" -> unit(object, now);
      case "Backup" -> backup(object, now);
      case "BackupSchedule" -> schedule(object, now);
      case "BackupStore" -> store(object, now);
      case "Database", "DatabaseUser" -> declared(object, now);
      case "FailoverRecord" -> record(object, now);
      default -> other(object, now);
    };
  }

  /** Returns the object's reference in kubectl's syntax. */
  public static String reference(HasMetadata object) {
    return "%s.%s/%s"
        .formatted(
            object.getKind().toLowerCase(Locale.ROOT),
            object.getApiVersion().substring(0, Math.max(0, object.getApiVersion().indexOf('/'))),
            object.getMetadata().getName());
  }

  private static ListRow set(GenericKubernetesResource object, Instant now) {
    Long ready = Fields.number(Fields.at(object, "status", "readyUnits"));
    String details =
        Stream.of(
                (Fields.text(Fields.at(object, "spec", "type")) + " " + version(object)).strip(),
                orDefault(object, Fields.at(object, "spec", "topology", "mode"), "mode"),
                standbyRole(object),
                Boolean.TRUE.equals(Fields.at(object, "spec", "pause")) ? "paused" : "")
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
    ListRow row =
        row(
            object,
            "%d/%s".formatted(ready == null ? 0 : ready, Fields.at(object, "spec", "units")),
            "",
            details,
            now);
    Coverage.State coverage =
        SetCoverage.of(object, CoverageLimits.DEFAULT, now).coverage().state();
    return row.message().isEmpty() && coverage == Coverage.State.UNPROTECTED
        ? row.withMessage("no backup")
        : row;
  }

  private static String standbyRole(GenericKubernetesResource set) {
    boolean isHeld =
        Boolean.TRUE.equals(Fields.at(set, "spec", "standbyOf", "hold"))
            || Fields.at(set, "spec", "standbyOf", "until") != null;
    return Conditions.find(Fields.conditions(set), ConditionTypes.STANDBY)
        .map(role ->
            switch (Fields.text(role.getReason())) {
              case StandbyReasons.DETACHING, StandbyReasons.DETACHED, StandbyReasons.FENCED ->
                  role.getReason().toLowerCase(Locale.ROOT);
              default ->
                  !role.getStatus().equals("True") ? "" : isHeld ? "held standby" : "standby";
            })
        .orElse("");
  }

  private static String version(GenericKubernetesResource set) {
    String observed = Fields.text(Fields.at(set, "status", "version"));
    return observed.isEmpty()
        ? orDefault(set, Fields.at(set, "spec", "version"), "version")
        : observed;
  }

  private static String orDefault(
      GenericKubernetesResource set, @Nullable Object value, String field) {
    return Fields.text(value == null ? Fields.at(set, "status", "defaults", field) : value);
  }

  private static ListRow unit(GenericKubernetesResource object, Instant now) {
    boolean ready = READY.equals(Fields.at(object, "status", "phase"));
    return row(
        object,
        ready ? "yes" : "no",
        Fields.text(Fields.at(object, "status", "role")),
        Fields.text(Fields.at(object, "status", "nodeName")),
        now);
  }

  private static ListRow backup(GenericKubernetesResource object, Instant now) {
    boolean succeeded = "Succeeded".equals(Fields.at(object, "status", "phase"));
    ListRow row =
        row(
            object,
            succeeded ? "yes" : "no",
            "",
            Fields.text(Fields.at(object, "status", succeeded ? "location" : "phase")),
            now);
    return succeeded ? row.withoutMessage() : row;
  }

  private static ListRow schedule(GenericKubernetesResource object, Instant now) {
    String next = Fields.text(Fields.at(object, "status", "nextScheduleTime"));
    return row(
        object,
        isReady(object) ? "yes" : "no",
        "",
        Fields.text(Fields.at(object, "spec", "schedule"))
            + (next.isEmpty() ? "" : ", next " + next),
        now);
  }

  private static ListRow store(GenericKubernetesResource object, Instant now) {
    String endpoint = Fields.text(Fields.at(object, "spec", "endpoint"));
    String location =
        "s3://%s/%s"
            .formatted(
                Fields.at(object, "spec", "bucket"),
                Fields.text(Fields.at(object, "spec", "prefix")).replaceFirst("^/+", ""));
    return row(object, "", "", endpoint.isEmpty() ? location : location + " at " + endpoint, now);
  }

  private static ListRow declared(GenericKubernetesResource object, Instant now) {
    String name = Fields.text(Fields.at(object, "status", "name"));
    return row(
        object,
        isReady(object) ? "yes" : "no",
        "",
        Fields.text(Fields.at(object, "spec", "unitSet")) + (name.isEmpty() ? "" : ", " + name),
        now);
  }

  /** A FailoverRecord describes the past, so it never has a not-ready message. */
  private static ListRow record(GenericKubernetesResource object, Instant now) {
    String result = Fields.text(Fields.at(object, "spec", "result"));
    String details =
        "%s from %s to %s"
            .formatted(
                Fields.at(object, "spec", "intent"),
                Fields.at(object, "spec", "from"),
                Fields.at(object, "spec", "to"));
    return row(object, result.equals("Done") ? "yes" : "no", "", details, now).withoutMessage();
  }

  private static boolean isReady(GenericKubernetesResource object) {
    return Fields.conditions(object).stream()
        .anyMatch(one -> one.getType().equals(READY) && one.getStatus().equals("True"));
  }

  private ListRow withoutMessage() {
    return withMessage("");
  }

  private ListRow withMessage(String other) {
    return new ListRow(namespace, kind, name, ready, role, details, age, other);
  }

  private static ListRow other(GenericKubernetesResource object, Instant now) {
    Object ready = Fields.at(object, "status", "ready");
    return row(
        object,
        ready == null ? "" : Boolean.TRUE.equals(ready) ? "yes" : "no",
        "",
        Fields.text(Fields.at(object, "spec", "mode")),
        now);
  }

  private static ListRow row(
      GenericKubernetesResource object, String ready, String role, String details, Instant now) {
    return new ListRow(
        Objects.requireNonNullElse(object.getMetadata().getNamespace(), ""),
        object.getKind(),
        object.getMetadata().getName(),
        ready,
        role,
        details,
        age(object, now),
        message(object));
  }

  private static String message(GenericKubernetesResource object) {
    if (object.getMetadata().getDeletionTimestamp() != null) {
      return "being deleted";
    }
    if (Boolean.TRUE.equals(Fields.at(object, "spec", "hibernate"))) {
      return "hibernated";
    }
    if ("Stopped".equals(Fields.at(object, "status", "state"))
        || Boolean.FALSE.equals(Fields.at(object, "spec", "startup"))) {
      return "stopped";
    }
    List<Condition> conditions = Fields.conditions(object);
    if (isReady(object) || Boolean.TRUE.equals(Fields.at(object, "status", "ready"))) {
      return "";
    }
    if (Fields.at(object, "status", "waitingFor") instanceof Map<?, ?> waiting) {
      // A Unit's predicate describes its current state. All others describe the awaited state.
      return (object.getKind().equals("Unit") ? "waiting: " : "waiting until ")
          + Fields.text(waiting.get("predicate"));
    }
    return conditions.stream()
        .filter(one -> one.getType().equals(READY))
        .map(Condition::getMessage)
        .findFirst()
        .orElseGet(() -> Fields.text(Fields.at(object, "status", "message")));
  }

  private static String age(HasMetadata object, Instant now) {
    String created = object.getMetadata().getCreationTimestamp();
    try {
      return created == null
          ? ""
          : DurationText.format(Duration.between(Instant.parse(created), now));
    } catch (DateTimeException e) {
      return "";
    }
  }
}
