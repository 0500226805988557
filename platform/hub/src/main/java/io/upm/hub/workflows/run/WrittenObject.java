package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Clone;
import io.upm.api.CloneStatus;
import io.upm.api.Plugin;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangeOutcomes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.plugin.PluginInstallProgress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/**
 * An object that an apply has written. It decides from the object's status whether the operator has
 * carried out that write, and does no I/O.
 *
 * @param generation the one that the write produced
 */
public record WrittenObject(
    ClusterWrite.Verb verb, String kind, String name, String path, String uid, long generation) {
  /** The field of an apply's result that lists them. */
  static final String FIELD = "written";

  private static final Set<String> KINDS_WITH_STATUS =
      Set.of(
          "GrpcCall",
          "Backup",
          "Recovery",
          "Upgrade",
          "Clone",
          "Plugin",
          "Database",
          "DatabaseUser",
          "Project");

  /** How far the operator has got. */
  public record Progress(State state, String message) {
    static final Progress DONE = new Progress(State.DONE, "");
  }

  public enum State {
    WAITING,
    DONE,
    /** The spec is saved, and its rollout waits for the maintenance window. */
    DEFERRED,
    FAILED,
    /** A backup, a recovery or an action has ended without success, and a new one may succeed. */
    FAILED_REPEATABLY,
    /** It has failed, and the operator tries again by itself. */
    RETRIED,
    /** The object was deleted before its result was read. */
    UNKNOWN
  }

  static WrittenObject of(WriteJournal.Entry entry) {
    ClusterWrite write = entry.write();
    return new WrittenObject(
        write.verb(),
        write.kind(),
        write.name(),
        write.objectPath(),
        entry.object().uid(),
        entry.object().generation());
  }

  /** A name may have been generated, so it comes from the object. */
  static WrittenObject of(ChangeOutcomes.Written written) {
    ClusterWrite write = written.write();
    JsonNode metadata = written.object().path("metadata");
    String name = metadata.path("name").asText(write.name());
    return new WrittenObject(
        write.verb(),
        write.kind(),
        name,
        write.resource().object(write.namespace(), name),
        metadata.path("uid").asText(),
        metadata.path("generation").asLong());
  }

  /** Returns the last write of each object in an apply's result. */
  static List<WrittenObject> allIn(JsonNode result) {
    var byPath = new LinkedHashMap<String, WrittenObject>();
    for (JsonNode json : result.path(FIELD)) {
      WrittenObject written = HubJson.MAPPER.convertValue(json, WrittenObject.class);
      byPath.put(written.path(), written);
    }
    return List.copyOf(byPath.values());
  }

  boolean isDeletion() {
    return verb == ClusterWrite.Verb.DELETE;
  }

  /** Whether {@link #progress} has anything to say. */
  boolean isReadBack() {
    return isDeletion() || KINDS_WITH_STATUS.contains(kind) || kind.equals("UnitSet");
  }

  /** Whether the write takes effect in the rollout of a UnitSet. Topologies get JSON patches. */
  boolean rollsOut() {
    return isDeletion()
        ? kind.equals("Pod")
        : verb == ClusterWrite.Verb.EDIT || Set.of("UnitSet", "Unit").contains(kind);
  }

  boolean isStartedCall() {
    return verb == ClusterWrite.Verb.CREATE && kind.equals("GrpcCall");
  }

  /**
   * @param live empty if the object doesn't exist
   */
  public Progress progress(JsonNode live) {
    boolean gone = isGone(live);
    // The only patch of a Backup discards it.
    if (isDeletion() || (kind.equals("Backup") && verb != ClusterWrite.Verb.CREATE)) {
      if (gone) {
        return Progress.DONE;
      }
      JsonNode ready = readyCondition(live);
      return hasFailed(live, ready)
          ? report(State.RETRIED, "could not be dropped", ready.path("message").asText())
          : report(State.WAITING, "is being deleted", "");
    }
    if (gone) {
      return report(State.UNKNOWN, "was deleted before its result was known", "");
    }
    return switch (kind) {
      case "GrpcCall" -> ofCall(live.path("status"));
      case "Backup" -> ofBackup(live);
      case "Recovery" -> ofRecovery(live.path("status"));
      case "Upgrade" -> ofUpgrade(live);
      case "Clone" -> ofClone(UserCluster.convert(live, Clone.class));
      case "Plugin" -> ofPlugin(live);
      case "UnitSet" -> Progress.DONE;
      default -> ofReadiness(live);
    };
  }

  boolean isGone(JsonNode live) {
    return uid.isEmpty() || !live.at("/metadata/uid").asText().equals(uid);
  }

  /** The only patch of a Database or user that is being deleted cancels its drop. */
  Progress progressIfNotDropped(String cause) {
    return isDeletion() ? report(State.FAILED, "was not dropped", cause) : Progress.DONE;
  }

  private Progress ofCall(JsonNode status) {
    String message = status.path("message").asText();
    return switch (status.path("phase").asText()) {
      case "Succeeded" -> Progress.DONE;
      // The only patch of a call cancels it.
      case "Failed", "Cancelled" ->
          isStartedCall()
              ? report(State.FAILED_REPEATABLY, "has not succeeded", message)
              : Progress.DONE;
      case "Running" -> report(State.WAITING, "is running", message);
      default -> report(State.WAITING, "is pending", message);
    };
  }

  private Progress ofBackup(JsonNode backup) {
    JsonNode status = backup.path("status");
    String message = status.path("message").asText();
    return switch (status.path("phase").asText()) {
      case "Succeeded" ->
          backup.path("spec").has("verify") ? ofTestRestore(status.path("trial")) : Progress.DONE;
      case "Failed", "Discarding" -> report(State.FAILED_REPEATABLY, "has not succeeded", message);
      case "Running" -> report(State.WAITING, "is running", message);
      default -> report(State.WAITING, "is pending", message);
    };
  }

  private Progress ofRecovery(JsonNode status) {
    String message = status.path("message").asText();
    return switch (status.path("phase").asText()) {
      case "Succeeded" -> Progress.DONE;
      case "Failed" ->
          report(State.FAILED_REPEATABLY, "has failed", status.path("failure").asText(message));
      case "Inspecting" -> ofInspection(status.path("inspection"), message);
      default -> report(State.WAITING, "is running", message);
    };
  }

  private Progress ofInspection(JsonNode inspection, String message) {
    if (inspection.path("observedGeneration").asLong() < generation) {
      return report(State.WAITING, "is running", message);
    }
    return inspection.has("refusal")
        ? report(State.FAILED, "has refused the target", inspection.path("refusal").asText())
        : report(State.DONE, "now waits for your inspection, and has loaded no data", "");
  }

  /**
   * A step ends where the Upgrade needs another change of the user. Its ticket would otherwise keep
   * the ticket of that change from running.
   */
  private Progress ofUpgrade(JsonNode upgrade) {
    JsonNode status = upgrade.path("status");
    String message = status.path("message").asText();
    String phase = status.path("phase").asText();
    boolean created = verb == ClusterWrite.Verb.CREATE;
    if (phase.equals("Failed")) {
      return report(created ? State.FAILED_REPEATABLY : State.FAILED, "has failed", message);
    }
    if (phase.equals("Succeeded")) {
      return Progress.DONE;
    }
    if (upgrade.at("/metadata/generation").asLong() > generation) {
      return created && status.has("replication")
          ? Progress.DONE
          : report(State.UNKNOWN, "was changed again before its result was known", "");
    }
    if (status.path("observedGeneration").asLong() < generation) {
      return report(State.WAITING, "has not been reconciled yet", "");
    }
    if (!status.path("requiredParameters").isEmpty()) {
      return report(State.DONE, "now waits until you apply its required parameters", "");
    }
    boolean finishes = upgrade.at("/spec/stage").asText().equals("Finish");
    if (finishes && phase.equals("AwaitingVersion")) {
      return report(State.DONE, "now waits until you set the version", "");
    }
    if (readyCondition(upgrade).path("status").asText().equals("True")
        || (finishes && phase.equals("Finishing"))) {
      return Progress.DONE;
    }
    return status.has("refusal")
        ? report(State.FAILED, "has not reached its stage", status.at("/refusal/message").asText())
        : report(State.WAITING, "is running", message);
  }

  /** A clone whose refresh has failed is ready too, with its previous data. */
  private Progress ofClone(Clone clone) {
    CloneStatus status = clone.getStatus();
    if (status == null || status.observedGeneration() < generation) {
      return report(State.WAITING, "has not been reconciled yet", "");
    }
    if (!status.phase().isIdle()) {
      return report(State.WAITING, "is being copied", status.message());
    }
    return status.phase() == CloneStatus.Phase.READY && !status.hasFailed()
        ? Progress.DONE
        : report(State.FAILED, "was not copied", status.message());
  }

  private Progress ofTestRestore(JsonNode trial) {
    String message = trial.path("message").asText();
    return switch (trial.path("phase").asText()) {
      case "Succeeded" -> Progress.DONE;
      case "Failed" -> report(State.FAILED_REPEATABLY, "has failed its test restore", message);
      default -> report(State.WAITING, "is being verified", message);
    };
  }

  private Progress ofPlugin(JsonNode plugin) {
    var progress = PluginInstallProgress.of(UserCluster.convert(plugin, Plugin.class));
    if (progress.done()) {
      return Progress.DONE;
    }
    return progress.rejected()
        ? report(State.FAILED, "was not activated", progress.message())
        : report(State.WAITING, "is not active yet", progress.message());
  }

  private Progress ofReadiness(JsonNode live) {
    JsonNode status = live.path("status");
    if (status.path("observedGeneration").asLong() < generation) {
      return report(State.WAITING, "has not been reconciled yet", "");
    }
    JsonNode ready = readyCondition(live);
    if (hasFailed(live, ready)) {
      return report(State.RETRIED, "is not ready yet", ready.path("message").asText());
    }
    if (Set.of("Invalid", "InvalidSpec").contains(ready.path("reason").asText())) {
      return report(State.FAILED, "was refused", ready.path("message").asText());
    }
    return ready.path("status").asText().equals("True")
        ? Progress.DONE
        : report(State.WAITING, "is not ready yet", ready.path("message").asText());
  }

  private static JsonNode readyCondition(JsonNode live) {
    return live.at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals("Ready"))
        .findFirst()
        .orElseGet(HubJson::object);
  }

  private boolean hasFailed(JsonNode live, JsonNode ready) {
    return kind.startsWith("Database")
        && ready.path("reason").asText().equals("Failed")
        && live.at("/status/observedGeneration").asLong()
            == live.at("/metadata/generation").asLong();
  }

  private Progress report(State state, String what, String detail) {
    String text = "%s %s %s%s".formatted(kind, name, what, detail.isEmpty() ? "" : ": " + detail);
    return new Progress(state, text.endsWith(".") ? text : text + ".");
  }
}
