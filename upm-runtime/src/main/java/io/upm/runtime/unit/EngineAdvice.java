package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Unit;
import io.upm.records.standby.FolderCodec;
import io.upm.spi.instance.Health;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the condition {@code Healthy} from the image's problems and the plugin's warnings about
 * its engine, which may still be ready. Has no side effects.
 */
public final class EngineAdvice {

  private static final String FOLDER_SHARED = "BackupFolderShared";

  private EngineAdvice() {}

  /** Returns the condition only while it is false. It has all messages, and the first's reason. */
  static Optional<DesiredCondition> condition(UnitView view, UnitDecision decision) {
    return Stream.of(
            ImageConditions.versionMismatch(view, decision)
                .map(message -> unhealthy("VersionMismatch", message)),
            ImageConditions.missingPrograms(view)
                .map(message -> unhealthy("ProgramMissing", message)),
            pluginAdvice(view).map(message -> unhealthy(adviceReason(view), message)))
        .flatMap(Optional::stream)
        .reduce((first, next) -> unhealthy(first.reason(), first.message() + " " + next.message()));
  }

  /** Whether a Unit reports that a set in another cluster has the same backup folder. */
  static boolean sharesBackupFolder(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.HEALTHY))
        .filter(condition -> FOLDER_SHARED.equals(condition.getReason()))
        .isPresent();
  }

  private static String adviceReason(UnitView view) {
    return view.currentReport().filter(one -> FolderCodec.hasConflict(one.health())).isPresent()
        ? FOLDER_SHARED
        : "NeedsAttention";
  }

  private static DesiredCondition unhealthy(String reason, String message) {
    return DesiredCondition.not(ConditionTypes.HEALTHY, reason, message);
  }

  private static Optional<String> pluginAdvice(UnitView view) {
    return view.currentReport()
        .map(report -> joinAdvice(report.health()).replace(Health.NODE_NAME, nodeName(view)))
        .filter(advice -> !advice.isEmpty());
  }

  private static String nodeName(UnitView view) {
    return view.children().pod().map(pod -> pod.getSpec().getNodeName()).orElse("(unknown)");
  }

  private static String joinAdvice(Health health) {
    return new TreeMap<>(health.facts())
        .entrySet().stream()
            .filter(fact -> fact.getKey().startsWith(Health.ADVICE))
            .map(fact -> fact.getValue())
            .collect(Collectors.joining("; and "));
  }
}
