package io.upm.link.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.CoverageStatus;
import io.upm.api.Names;
import io.upm.link.FeedItem;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reduces watched objects to what lists show. It does no I/O. */
public final class ObjectFacts {
  private ObjectFacts() {}

  /** Returns {@code NAMESPACE/NAME}, or the name of a cluster-scoped object. */
  static String key(JsonNode object) {
    String name = text(object, "/metadata/name");
    return namespace(object).isEmpty() ? name : namespace(object) + "/" + name;
  }

  static String namespace(JsonNode object) {
    return text(object, "/metadata/namespace");
  }

  /** Returns the key of the UnitSet that an object belongs to. A topology has its set's name. */
  static String setKey(JsonNode object) {
    String label = object.at("/metadata/labels").path(Names.LABEL_SET).asText();
    String set =
        label.isEmpty()
            ? text(object, "/spec/unitSet", "/spec/backup/unitSet", "/spec/topology")
            : label;
    String unit = text(object, "/spec/targetUnit", "/spec/unit", "/spec/backup/unit");
    if (set.isEmpty() && unit.isEmpty()) {
      return key(object);
    }
    return namespace(object) + "/" + (set.isEmpty() ? unit.replaceFirst("-\\d+$", "") : set);
  }

  public static FeedItem.SetSummary set(JsonNode set) {
    JsonNode ready = condition(set, ConditionTypes.READY);
    JsonNode telling =
        Stream.of(
                condition(set, ConditionTypes.VALID),
                condition(set, ConditionTypes.DEGRADED),
                ready)
            .filter(ObjectFacts::isProblem)
            .findFirst()
            .orElseGet(() ->
                isTrue(condition(set, ConditionTypes.PROGRESSING))
                    ? condition(set, ConditionTypes.PROGRESSING)
                    : FeedItem.JSON.missingNode());
    JsonNode unsafe = condition(set, ConditionTypes.UNSAFE_DEFAULTS);
    String dataSize =
        set.at("/spec/storages")
            .valueStream()
            .min(Comparator.comparing(storage -> !storage.path("name").asText().equals("data")))
            .map(storage -> storage.path("size").asText())
            .orElse("");
    return new FeedItem.SetSummary(
        text(set, "/spec/type"),
        text(set, "/status/version", "/spec/version", "/status/defaults/version"),
        text(set, "/spec/topology/mode", "/status/defaults/mode"),
        text(set, "/status/state"),
        isTrue(ready),
        telling.path("message").asText(),
        (isProblem(ready) || telling.isMissingNode() ? ready : telling)
            .path("lastTransitionTime")
            .asText(),
        set.at("/spec/units").asInt(),
        set.at("/status/readyUnits").asInt(),
        text(set, "/status/primary"),
        set.at("/spec/storageSize").asText(dataSize),
        text(set, "/spec/resources/limits/memory", "/status/defaults/memory"),
        text(set, "/metadata/creationTimestamp"),
        isOfClone(set),
        FeedItem.JSON.convertValue(set.path("status").get("coverage"), CoverageStatus.class),
        new FeedItem.Related(
            "",
            false,
            unsafe.path("message").asText(),
            unsafe.path("lastTransitionTime").asText()));
  }

  static FeedItem.ProjectSummary project(JsonNode project) {
    JsonNode ready = condition(project, ConditionTypes.READY);
    var labels = new TreeMap<String, String>();
    project
        .at("/metadata/labels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    JsonNode problem =
        isTrue(ready) ? condition(project, ConditionTypes.POD_SECURITY_ENFORCED) : ready;
    return new FeedItem.ProjectSummary(isTrue(ready), problem.path("message").asText(), labels);
  }

  static FeedItem.EngineSummary engine(JsonNode engine) {
    return new FeedItem.EngineSummary(
        text(engine, "/spec/type"),
        text(engine, "/spec/plugin/version"),
        engine.at("/spec/plugin/active").asBoolean(),
        engine
            .at("/spec/actions")
            .valueStream()
            .anyMatch(action -> action.path("purpose").asText().equals("backup")),
        text(engine, "/metadata/resourceVersion"));
  }

  /** Returns what a Unit, BackupSchedule, Database or DatabaseUser adds to its set's row. */
  static FeedItem.Related related(JsonNode object) {
    JsonNode problem =
        object
            .at("/status/conditions")
            .valueStream()
            .filter(ObjectFacts::isProblem)
            .min(
                Comparator.comparing(
                    condition -> condition.path("type").asText().equals(ConditionTypes.READY)))
            .orElse(FeedItem.JSON.missingNode());
    return new FeedItem.Related(
        "",
        object.at("/spec/schedule").isTextual() && !object.at("/spec/suspend").asBoolean(),
        problem.isMissingNode()
            ? ""
            : text(object, "/metadata/name") + ": " + problem.path("message").asText(),
        problem.path("lastTransitionTime").asText());
  }

  /** Returns since when a Unit has had all of its volumes; empty if that is unknown. */
  static String volumesCreated(JsonNode unit) {
    JsonNode claims = unit.at("/status/persistentVolumeClaim");
    return claims.isEmpty() && unit.at("/spec/volumeClaimTemplates").isEmpty()
        ? text(unit, "/metadata/creationTimestamp")
        : claims
            .valueStream()
            .map(claim -> claim.path("creationTime").asText())
            .max(Comparator.naturalOrder())
            .orElse("");
  }

  /**
   * Returns when a Backup succeeded; empty if it didn't, has only logs, or lasts only while a clone
   * is copied.
   */
  static String backupTime(JsonNode backup) {
    boolean onlyLogs =
        backup.at("/status/values").has("recoverableUntil")
            && backup.at("/status/values").has("base");
    return text(backup, "/status/phase").equals("Succeeded") && !onlyLogs && !isOfClone(backup)
        ? text(backup, "/status/completionTime")
        : "";
  }

  private static boolean isOfClone(JsonNode object) {
    return object.at("/metadata/labels").has(Names.LABEL_CLONE);
  }

  private static JsonNode condition(JsonNode object, String type) {
    return object
        .at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals(type))
        .findFirst()
        .orElse(FeedItem.JSON.missingNode());
  }

  private static boolean isTrue(JsonNode condition) {
    return condition.path("status").asText().equals(Conditions.TRUE);
  }

  /** Agrees with the problems that {@code upm status} shows. */
  private static boolean isProblem(JsonNode condition) {
    String type = condition.path("type").asText();
    return !condition.isMissingNode()
        && !type.equals(ConditionTypes.PROGRESSING)
        && !type.equals(ConditionTypes.START_FAILED)
        && !condition.path("reason").asText().equals("NotByPlugin")
        && type.equals(ConditionTypes.DEGRADED) == isTrue(condition);
  }

  /** Returns the first of the fields that is a string and not empty. */
  private static String text(JsonNode object, String... pointers) {
    return Stream.of(pointers)
        .map(object::at)
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }
}
