package io.upm.runtime.unit;

import io.upm.api.Names;
import io.upm.operations.unit.EngineReport;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives what a Unit's status says about its image: the version that really runs, and the programs
 * that a feature in use lacks. Has no side effects.
 */
final class ImageConditions {
  private static final Pattern LEADING_NUMBERS = Pattern.compile("\\d{1,9}(\\.\\d{1,9}){1,3}");

  private ImageConditions() {}

  /** Returns the server's version, which stays while the Pod's engine is down. */
  static Optional<String> runningVersion(UnitView view) {
    boolean keepsPrevious =
        AgentState.of(view) != AgentState.ABSENT
            && view.currentReport().filter(report -> report.health().ready()).isEmpty();
    return reportedVersion(view)
        .map(EngineVersion::toString)
        .or(() -> EngineReport.of(view.unit()).runningVersion().filter(_ -> keepsPrevious));
  }

  /** Returns a message if the server belongs to another release series than the spec says. */
  static Optional<String> versionMismatch(UnitView view, UnitDecision decision) {
    // A Pod that awaits its replacement runs the previous version on purpose.
    if (!(decision.pod() instanceof UnitDecision.PodStep.Keep keep && keep.current())) {
      return Optional.empty();
    }
    return annotation(view, Names.ANNOTATION_ENGINE_VERSION)
        .flatMap(EngineVersion::tryParse)
        .flatMap(desired ->
            reportedVersion(view)
                .filter(running -> isOtherSeries(view, desired, running))
                .map(running ->
                    ("The server runs version %1$s, but spec.version is %2$s, which is another release"
                            + " series. Set spec.version to %1$s, or spec.image to an image of %2$s.")
                        .formatted(running, desired.unqualified())));
  }

  private static boolean isOtherSeries(
      UnitView view, EngineVersion desired, EngineVersion running) {
    // A server doesn't report the suffix that names its edition.
    var qualified = new EngineVersion(running.numbers(), desired.suffix());
    // A plugin's series may begin after the vendor's first patch releases.
    boolean sameMinor = running.at(0) == desired.at(0) && running.at(1) == desired.at(1);
    return !sameMinor
        && view.engine()
            .flatMap(engine -> engine.descriptor().seriesOf(desired))
            .filter(series -> !series.serves(qualified))
            .isPresent();
  }

  private static Optional<EngineVersion> reportedVersion(UnitView view) {
    return view.currentReport()
        .map(report -> report.health().facts().get(Health.RUNNING_VERSION))
        .map(fact -> LEADING_NUMBERS.matcher(fact.strip()))
        .filter(Matcher::lookingAt)
        .map(numbers -> EngineVersion.parse(numbers.group()));
  }

  /** Returns a message if the image lacks something that a feature in use needs. */
  static Optional<String> missingPrograms(UnitView view) {
    return view.currentReport().stream()
        .flatMap(report -> report.container().missing().stream())
        .flatMap(missing ->
            featureThatNeeds(missing, view)
                .map(feature ->
                    "The image lacks %s, which %s needs. %s"
                        .formatted(missing.description(), feature, missing.advice()))
                .stream())
        .distinct()
        .reduce((first, second) -> first + " " + second);
  }

  private static Optional<String> featureThatNeeds(
      ContainerFindings.Missing missing, UnitView view) {
    if (!missing.feature().isEmpty()) {
      return Optional.of(missing.feature());
    }
    Optional<String> backupActions = annotation(view, Names.ANNOTATION_BACKUP_ACTIONS);
    if (backupActions.isEmpty()) {
      return Optional.empty();
    }
    if (Stream.of(backupActions.get().split(",", -1)).anyMatch(missing.actions()::contains)) {
      return Optional.of("spec.backup");
    }
    return missing.blocksRestore() ? Optional.of("a restore of its backups") : Optional.empty();
  }

  private static Optional<String> annotation(UnitView view, String key) {
    return Optional.ofNullable(view.unit().getMetadata().getAnnotations()).map(all -> all.get(key));
  }
}
