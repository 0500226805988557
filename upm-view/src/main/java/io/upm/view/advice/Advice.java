package io.upm.view.advice;

import io.upm.api.ConditionTypes;
import io.upm.api.FailureCause;
import io.upm.api.Reasons;
import io.upm.view.advice.Trouble.Subject;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Selects the {@link Hint} for a condition by its type, its reason and the object's status fields.
 * Messages are matched only if they come from Kubernetes, or from an older agent or runtime.
 */
final class Advice {
  /** The reason of a Unit's Ready condition while its Kubernetes node is not ready. */
  static final String NODE_LOST = "NodeNotReady";

  /**
   * Extracts the plugin id from a message if status has none, as with an older runtime or without a
   * UnitSet.
   */
  private static final Pattern PLUGIN = Pattern.compile("plugin ([\\w-]+)@");

  private Advice() {}

  static String about(Subject subject, String condition, String reason, String message) {
    if (condition.equals(ConditionTypes.VOLUMES_KEPT)) {
      return KeptVolume.advice(subject);
    }
    if (condition.equals(ConditionTypes.HEALTHY)) {
      // Only the plugin knows its engine's commands.
      return "Follow the instructions in this message. If the unit is ready, it keeps"
          + " serving clients.";
    }
    Optional<Remedy> byCause =
        subject.facts().failureCause().flatMap(cause -> of(cause, condition));
    if (byCause.isPresent()) {
      return byCause.get().about(subject);
    }
    Remedy remedy = reason.equals("PluginMissing") ? Remedy.INSTALL : of(condition, reason);
    return switch (remedy) {
      case LOGS, POD, REFUSED, REVERT ->
          Remedy.of(subject, message).orElseGet(() -> remedy.about(subject));
      case RESTART_SET -> (subject.isOwned() ? remedy : Remedy.RESTART).about(subject);
      case PASSWORDS ->
          remedy.about(
              subject,
              Map.of(
                  "NAME",
                  subject.secret().isEmpty() ? "get secrets" : "edit secret " + subject.secret()));
      case ROLLBACK -> remedy.about(subject, Map.of("NAME", plugin(subject, message)));
      default -> remedy.about(subject);
    };
  }

  private static Optional<Remedy> of(FailureCause cause, String condition) {
    boolean aboutEngine = condition.equals(ConditionTypes.ENGINE_RUNNING);
    boolean aboutConfig = condition.equals(ConditionTypes.CONFIG_APPLIED);
    return switch (cause) {
      case ENGINE_KILLED -> Optional.of(Remedy.MEMORY).filter(_ -> aboutEngine);
      case VOLUME_ACCESS_DENIED -> Optional.of(Remedy.VOLUME_OWNER).filter(_ -> aboutEngine);
      case LIMIT_RANGE_TOO_LOW -> Optional.of(Remedy.SPEC).filter(_ -> aboutConfig);
    };
  }

  private static String plugin(Subject subject, String message) {
    if (!subject.facts().pluginId().isEmpty()) {
      return subject.facts().pluginId();
    }
    return PLUGIN.matcher(message).results().map(one -> one.group(1)).findFirst().orElse("--help");
  }

  private static Remedy of(String condition, String reason) {
    return switch (condition) {
      case ConditionTypes.VALID -> Remedy.SPEC;
      case ConditionTypes.PLUGIN_AVAILABLE -> Remedy.INSTALL;
      case ConditionTypes.ENGINE_RUNNING -> engine(reason);
      case ConditionTypes.DEGRADED -> degraded(reason);
      case ConditionTypes.LAST_BACKUP_SUCCEEDED -> Remedy.SCHEDULE;
      case ConditionTypes.READY -> ready(reason);
      default -> ofUnit(condition + " " + reason);
    };
  }

  private static Remedy ofUnit(String conditionAndReason) {
    return switch (conditionAndReason) {
      case "AgentConnected Silent" -> Remedy.SILENCE;
      case "AgentConnected PodNotRunning" -> Remedy.POD;
      case "AgentCurrent ChangesWithPod", "ConfigApplied RestartNeeded" -> Remedy.RESTART_SET;
      case "AgentCurrent Refused" -> Remedy.AGENT_IMAGE;
      case "ConfigApplied Refused" -> Remedy.PARAMETERS;
      case "ConfigApplied Drifted" -> Remedy.DRIFT;
      case "CredentialsApplied Refused" -> Remedy.PASSWORDS;
      case "Updated OlderTemplate" -> Remedy.RESTART;
      case "Updated Failed" -> Remedy.REFUSED;
      case "VolumesSized Full" -> Remedy.FULL;
      case "VolumesSized NotExpandable" -> Remedy.FIXED_SIZE;
      default -> Remedy.WAIT;
    };
  }

  private static Remedy engine(String reason) {
    return switch (reason) {
      case Reasons.DATA_LOST -> Remedy.BACKUPS;
      case "RestoreFailed" -> Remedy.RETRY_RESTORE;
      case "Waiting", "Initializing", "Starting", "Stopping", "AwaitingRestore" ->
          Remedy.WAIT_FOR_ENGINE;
      case "Stopped" -> Remedy.START;
      default -> Remedy.LOGS;
    };
  }

  private static Remedy degraded(String reason) {
    return switch (reason) {
      case "InvalidSpec" -> Remedy.SPEC;
      case "Failed" -> Remedy.REFUSED;
      case "UnitNotReady" -> Remedy.REVERT;
      case "ScaleInRefused" -> Remedy.SWITCHOVER;
      case "CertManagerMissing" -> Remedy.CERT_MANAGER;
      case "PluginFault" -> Remedy.ROLLBACK;
      default -> Remedy.WAIT;
    };
  }

  private static Remedy ready(String reason) {
    return switch (reason) {
      case "InvalidSpec", "Invalid" -> Remedy.SPEC;
      case "Stopped" -> Remedy.START;
      case "Failed" -> Remedy.REFUSED;
      case NODE_LOST -> Remedy.NODE;
      case Reasons.DATA_LOST -> Remedy.BACKUPS;
      default -> Remedy.WAIT;
    };
  }
}
