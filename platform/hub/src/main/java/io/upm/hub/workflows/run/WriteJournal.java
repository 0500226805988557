package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.store.StoreKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The concrete writes of an apply, with their final names, times and passwords. It is stored before
 * the first is sent, so that any replica can finish the step. It does no I/O.
 *
 * @param marker identifies the run, the step and its round. Each write adds its own number, and
 *     puts that into the annotation {@link Names#ANNOTATION_LAST_RUN}.
 * @param attempt that of the run when the audit entry was written
 * @param goal see {@link io.upm.hub.fleet.PlannedChange#goal}
 * @param sent how many of the writes are known to have happened
 */
record WriteJournal(
    String marker,
    Instant time,
    int attempt,
    long auditEntry,
    AuditTrail.Intent intent,
    boolean takesTime,
    Map<String, String> goal,
    List<Entry> entries,
    int sent) {
  private static final int MAX_NAME_LENGTH = 63;
  private static final int HASH_LENGTH = 5;

  WriteJournal {
    // Stored journals may have none.
    goal = Objects.requireNonNullElse(goal, Map.of());
  }

  /**
   * @param object the object as it was when it was journaled, or after the write once that has
   *     happened
   */
  record Entry(ClusterWrite write, Seen object) {}

  /**
   * The metadata of an object.
   *
   * @param uid empty if the object doesn't exist
   * @param marker empty if no run has written it
   */
  record Seen(String uid, long generation, String marker, String version, boolean terminating) {
    static Seen of(JsonNode object) {
      JsonNode metadata = object.path("metadata");
      return new Seen(
          metadata.path("uid").asText(),
          metadata.path("generation").asLong(),
          metadata.path("annotations").path(Names.ANNOTATION_LAST_RUN).asText(),
          metadata.path("resourceVersion").asText(),
          metadata.has("deletionTimestamp"));
    }

    boolean exists() {
      return !uid.isEmpty();
    }
  }

  static String markerOf(Run run) {
    return "%d/%s/%d/%s"
        .formatted(
            run.ticket(), run.step().name(), run.stepProgress().round(), run.identity().id());
  }

  /**
   * Returns the write with a name such as {@code orders-run12-backup-3fa9c} if it needs one.
   *
   * @param position that of the write within its step
   */
  static ClusterWrite named(ClusterWrite write, Run run, String object, int position) {
    if (!write.hasGeneratedName()) {
      return write;
    }
    String start = "%s-run%d-%s".formatted(object, run.ticket(), run.step().name());
    String name =
        start.substring(0, Math.min(start.length(), MAX_NAME_LENGTH - HASH_LENGTH - 1))
            + "-"
            + StoreKeys.digestOfParts(markerOf(run), position).substring(0, HASH_LENGTH);
    ObjectNode manifest = write.body().deepCopy();
    manifest.withObjectProperty("metadata").put("name", name).remove("generateName");
    return new ClusterWrite(write.verb(), write.resource(), write.namespace(), name, manifest);
  }

  boolean hasUnsentWrites() {
    return sent < entries.size();
  }

  Entry next() {
    return entries.get(sent);
  }

  String nextMarker() {
    return marker + "/" + sent;
  }

  /**
   * Returns the next write with its marker and precondition.
   *
   * @param live the object as it was just read; empty if it doesn't exist
   */
  ClusterWrite nextWrite(JsonNode live) {
    ClusterWrite write = next().write();
    String version = Seen.of(live).version();
    JsonNode body = write.body().deepCopy();
    if (body instanceof ArrayNode operations) {
      addOperation(operations, "replace", "/metadata/resourceVersion").put("value", version);
      if (!live.path("metadata").has("annotations")) {
        addOperation(operations, "add", "/metadata/annotations").putObject("value");
      }
      String key = Names.ANNOTATION_LAST_RUN.replace("/", "~1");
      addOperation(operations, "add", "/metadata/annotations/" + key).put("value", nextMarker());
    } else if (write.verb() == ClusterWrite.Verb.DELETE) {
      body.withObjectProperty("preconditions").put("uid", next().object().uid());
    } else {
      body.withObject("/metadata/annotations").put(Names.ANNOTATION_LAST_RUN, nextMarker());
      if (write.verb() == ClusterWrite.Verb.MERGE) {
        body.withObjectProperty("metadata").put("resourceVersion", version);
      }
    }
    return new ClusterWrite(write.verb(), write.resource(), write.namespace(), write.name(), body);
  }

  /** Returns the journal after its next write has happened. */
  WriteJournal afterWrite(Seen written) {
    var updated = new ArrayList<>(entries);
    if (next().write().verb() != ClusterWrite.Verb.DELETE) {
      updated.set(sent, new Entry(next().write(), written));
    }
    return new WriteJournal(
        marker, time, attempt, auditEntry, intent, takesTime, goal, List.copyOf(updated), sent + 1);
  }

  /** Returns the journal as a retry continues it. */
  WriteJournal renewed(Instant now, int newAttempt, long newAuditEntry) {
    return new WriteJournal(
        marker, now, newAttempt, newAuditEntry, intent, takesTime, goal, entries, sent);
  }

  /** Returns what later steps can refer to. It has none of the writes' contents. */
  ObjectNode result() {
    ObjectNode result =
        HubJson.object()
            .put("cluster", intent.cluster())
            .put("project", intent.project())
            .put("object", intent.object())
            .put("action", intent.action())
            .put("summary", intent.summary())
            .put("generation", entries.isEmpty() ? 0 : entries.getLast().object().generation())
            .put("time", time.toString())
            .put("takesTime", takesTime);
    if (!goal.isEmpty()) {
      result.set(ChangeEffect.GOAL, HubJson.MAPPER.valueToTree(goal));
    }
    entries.stream()
        .map(Entry::write)
        .filter(write -> write.verb() == ClusterWrite.Verb.CREATE)
        .findFirst()
        .ifPresent(
            one -> result.putObject("created").put("kind", one.kind()).put("name", one.name()));
    return result.set(
        WrittenObject.FIELD,
        HubJson.MAPPER.valueToTree(entries.stream().map(WrittenObject::of).toList()));
  }

  String describeUnfinished() {
    return "The change \"%s\" may be incomplete. Written: %s. Not confirmed: %s. Check these objects."
        .formatted(
            intent.summary(),
            describe(entries.subList(0, sent)),
            describe(entries.subList(sent, entries.size())));
  }

  private static String describe(List<Entry> some) {
    return some.isEmpty()
        ? "nothing"
        : some.stream()
            .map(entry -> entry.write().kind() + " " + entry.write().name())
            .distinct()
            .collect(Collectors.joining(", "));
  }

  private static ObjectNode addOperation(ArrayNode operations, String operation, String path) {
    return operations.addObject().put("op", operation).put("path", path);
  }
}
