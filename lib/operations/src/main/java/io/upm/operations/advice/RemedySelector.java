package io.upm.operations.advice;

import static io.upm.operations.StatusRemedy.open;
import static io.upm.operations.StatusRemedy.run;

import io.upm.api.ConditionTypes;
import io.upm.api.FailureCause;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.operations.Fields;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the remedies of a condition by its object's kind, its type and its reason. It reads no
 * message. {@code RemedySelectorTest} checks that they agree with the commands of the hints.
 */
final class RemedySelector {
  private static final StatusRemedy EDIT = open(Page.SPEC);

  private RemedySelector() {}

  static List<StatusRemedy> remediesFor(Subject subject, String condition, String reason) {
    return switch (subject.kind()) {
      case "Database", "DatabaseUser" -> List.of(open(Page.ACCESS));
      case "BackupSchedule", "BackupStore" -> List.of(open(Page.BACKUPS));
      case "Unit" -> forUnit(subject, condition, reason);
      default -> forSet(subject, condition, reason);
    };
  }

  /** Returns the remedies of a topology that waits for the user. */
  static List<StatusRemedy> forWaitingTopology(Map<?, ?> status) {
    String primary = Fields.text(status.get("source"));
    Map<?, ?> node = Fields.entries(status.get("topology")).get(primary);
    return primary.isEmpty() || (node != null && Boolean.TRUE.equals(node.get("ready")))
        ? List.of(open(Page.OPERATIONS))
        : List.of(open(Page.OPERATIONS), run("promote"));
  }

  static StatusRemedy logsOf(String unit) {
    return open(Page.LOGS).with("unit", unit);
  }

  private static List<StatusRemedy> forUnit(Subject unit, String condition, String reason) {
    StatusRemedy logs = logsOf(unit.name());
    StatusRemedy restart = run("restart").with("unit", unit.name());
    if (condition.equals(ConditionTypes.HEALTHY)) {
      // Only the plugin's message says which of them applies.
      return List.of(open(Page.OPERATIONS), open(Page.ACTIVITY), logs);
    }
    if (condition.equals(ConditionTypes.ENGINE_RUNNING)
        && unit.facts().failureCause().equals(Optional.of(FailureCause.ENGINE_KILLED))) {
      return List.of(run("resize"), logs);
    }
    return switch (condition + " " + reason) {
      case "Ready Stopped", "EngineRunning Stopped" ->
          List.of(run("start").with("unit", unit.name()));
      case "AgentCurrent ChangesWithPod", "ConfigApplied RestartNeeded" ->
          unit.isOwned() ? List.of(run("restart"), restart) : List.of(restart);
      case "Updated OlderTemplate" -> List.of(restart);
      case "ConfigApplied Refused", "ConfigApplied Drifted" -> List.of(open(Page.PARAMETERS), EDIT);
      case "VolumesSized Full" -> List.of(run("resize"), run("storage-policy"));
      case "AgentConnected PodNotRunning" -> List.of(EDIT, run("resize"));
      case "AgentConnected ImageUnavailable", "VolumesSized NotExpandable" -> List.of(EDIT);
      default -> forAnyObject(condition, reason).map(List::of).orElse(List.of(logs));
    };
  }

  private static List<StatusRemedy> forSet(Subject set, String condition, String reason) {
    return switch (reason) {
      case "Stopped" -> List.of(run("start"));
      case Reasons.UPGRADE_CHECK_FAILED, Reasons.IRREVERSIBLE_UPGRADE ->
          List.of(run("upgrade"), EDIT);
      case "ScaleInRefused" ->
          List.of(run("switchover").with("to", Names.unit(set.name(), 0)), run("scale"));
      case "UnitNotReady", "CertManagerMissing", Reasons.ROLLED_BACK, Reasons.START_FAILED ->
          List.of(EDIT);
      default -> forAnyObject(condition, reason).stream().toList();
    };
  }

  private static Optional<StatusRemedy> forAnyObject(String condition, String reason) {
    return switch (reason) {
      case Reasons.DATA_LOST -> Optional.of(open(Page.BACKUPS));
      case "InvalidSpec", "Invalid", "Failed", Reasons.NOT_CHOSEN -> Optional.of(EDIT);
      case "PluginMissing" -> Optional.empty();
      default -> Optional.of(EDIT).filter(_ -> condition.equals(ConditionTypes.VALID));
    };
  }
}
