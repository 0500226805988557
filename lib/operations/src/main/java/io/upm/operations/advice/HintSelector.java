package io.upm.operations.advice;

import io.upm.api.ConditionTypes;
import io.upm.api.FailureCause;
import io.upm.api.Reasons;
import io.upm.operations.advice.ProblemFinder.Subject;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the {@link Hint} for a condition by its type, its reason and the object's status fields.
 * Messages are matched only if they come from Kubernetes.
 */
final class HintSelector {
  /** The reason of a Unit's Ready condition while its Kubernetes node is not ready. */
  static final String NODE_NOT_READY = "NodeNotReady";

  private HintSelector() {}

  static String hintFor(Subject subject, String condition, String reason, String message) {
    if (condition.equals(ConditionTypes.VOLUMES_KEPT)) {
      return reason.equals(Reasons.REPLACING)
          ? Hint.WAIT.render(subject)
          : DeletedClaimHint.hintFor(subject);
    }
    if (condition.equals(ConditionTypes.HEALTHY)) {
      // Only the plugin knows its engine's commands.
      return "Follow the instructions in this message. If the unit is ready, it keeps"
          + " serving clients.";
    }
    Optional<Hint> byCause =
        subject.facts().failureCause().flatMap(cause -> select(cause, condition));
    if (byCause.isPresent()) {
      return byCause.get().render(subject);
    }
    Hint hint = reason.equals("PluginMissing") ? Hint.INSTALL : select(condition, reason);
    return switch (hint) {
      case LOGS, POD, REFUSED, REVERT, WAIT ->
          Hint.forMessage(subject, message).orElseGet(() -> hint.render(subject));
      case RESTART_SET -> (subject.isOwned() ? hint : Hint.RESTART).render(subject);
      case PASSWORDS ->
          hint.render(
              subject,
              Map.of(
                  "NAME",
                  subject.secret().isEmpty() ? "get secrets" : "edit secret " + subject.secret()));
      case UPGRADE -> hint.render(subject, Map.of("VERSION", subject.facts().version()));
      case ROLLBACK -> hint.render(subject, Map.of("NAME", pluginId(subject)));
      default -> hint.render(subject);
    };
  }

  /** Whether the condition describes a state that a sound start passes through. */
  static boolean advisesToWait(String condition, String reason) {
    Hint hint = select(condition, reason);
    return !condition.equals(ConditionTypes.HEALTHY)
        && !condition.equals(ConditionTypes.VOLUMES_KEPT)
        && (hint == Hint.WAIT || hint == Hint.WAIT_FOR_ENGINE);
  }

  private static Optional<Hint> select(FailureCause cause, String condition) {
    boolean aboutEngine =
        condition.equals(ConditionTypes.ENGINE_RUNNING)
            || condition.equals(ConditionTypes.START_FAILED);
    boolean aboutPod =
        condition.equals(ConditionTypes.AGENT_CONNECTED)
            || condition.equals(ConditionTypes.START_FAILED);
    boolean aboutConfig = condition.equals(ConditionTypes.CONFIG_APPLIED);
    return switch (cause) {
      case ENGINE_KILLED -> Optional.of(Hint.MEMORY).filter(_ -> aboutEngine);
      case VOLUME_ACCESS_DENIED -> Optional.of(Hint.VOLUME_OWNER).filter(_ -> aboutEngine);
      case STORAGE_CLASS_MISSING -> Optional.of(Hint.STORAGE_CLASS).filter(_ -> aboutPod);
      case START_REFUSED -> Optional.empty();
      case LIMIT_RANGE_TOO_LOW -> Optional.of(Hint.SPEC).filter(_ -> aboutConfig);
    };
  }

  private static String pluginId(Subject subject) {
    return subject.facts().pluginId().isEmpty() ? "--help" : subject.facts().pluginId();
  }

  private static Hint select(String condition, String reason) {
    return switch (condition) {
      case ConditionTypes.VALID -> Hint.SPEC;
      case ConditionTypes.PLUGIN_AVAILABLE ->
          reason.equals("PluginFault") ? Hint.ROLLBACK : Hint.INSTALL;
      case ConditionTypes.ENGINE_RUNNING -> forEngineRunning(reason);
      case ConditionTypes.DEGRADED -> forDegraded(reason);
      case ConditionTypes.START_FAILED -> Hint.LOGS;
      case ConditionTypes.LAST_BACKUP_SUCCEEDED -> Hint.SCHEDULE;
      case ConditionTypes.READY -> forReady(reason);
      default -> forUnitCondition(condition + " " + reason);
    };
  }

  private static Hint forUnitCondition(String conditionAndReason) {
    return switch (conditionAndReason) {
      case "AgentConnected Silent" -> Hint.AGENT_UNREACHABLE;
      case "AgentConnected PodNotRunning" -> Hint.POD;
      case "AgentConnected ImageUnavailable" -> Hint.IMAGE;
      case "AgentCurrent ChangesWithPod", "ConfigApplied RestartNeeded" -> Hint.RESTART_SET;
      case "AgentCurrent Refused" -> Hint.AGENT_IMAGE;
      case "ConfigApplied Refused" -> Hint.PARAMETERS;
      case "ConfigApplied Drifted" -> Hint.DRIFT;
      case "CredentialsApplied Refused" -> Hint.PASSWORDS;
      case "Encrypted NotChosen", "Authenticated NotChosen" -> Hint.SPEC;
      case "Updated OlderTemplate" -> Hint.RESTART;
      case "Updated Failed" -> Hint.REFUSED;
      case "VolumesSized Full" -> Hint.FULL;
      case "VolumesSized NotExpandable" -> Hint.FIXED_SIZE;
      default -> Hint.WAIT;
    };
  }

  private static Hint forEngineRunning(String reason) {
    return switch (reason) {
      case Reasons.DATA_LOST -> Hint.BACKUPS;
      case "RestoreFailed" -> Hint.RETRY_RESTORE;
      case "Waiting", "Initializing", "Starting", "Stopping", "AwaitingRestore" ->
          Hint.WAIT_FOR_ENGINE;
      case "Stopped" -> Hint.START;
      default -> Hint.LOGS;
    };
  }

  private static Hint forDegraded(String reason) {
    return switch (reason) {
      case "InvalidSpec" -> Hint.SPEC;
      case "Failed", Reasons.START_FAILED -> Hint.REFUSED;
      case "UnitNotReady", Reasons.ROLLED_BACK -> Hint.REVERT;
      case Reasons.UPGRADE_CHECK_FAILED, Reasons.IRREVERSIBLE_UPGRADE -> Hint.UPGRADE;
      case "ScaleInRefused" -> Hint.SWITCHOVER;
      case "CertManagerMissing" -> Hint.CERT_MANAGER;
      case "PluginFault" -> Hint.ROLLBACK;
      default -> Hint.WAIT;
    };
  }

  private static Hint forReady(String reason) {
    return switch (reason) {
      case "InvalidSpec", "Invalid" -> Hint.SPEC;
      case "Stopped" -> Hint.START;
      case "Failed" -> Hint.REFUSED;
      case NODE_NOT_READY -> Hint.NODE;
      case Reasons.DATA_LOST -> Hint.BACKUPS;
      default -> Hint.WAIT;
    };
  }
}
