package io.upm.view.coverage;

import io.upm.api.UnitSet;
import io.upm.view.advice.Hint;
import io.upm.view.advice.ProblemFinder.Subject;
import io.upm.view.coverage.Coverage.Finding;
import java.time.Instant;
import java.util.Optional;

/** The warning in the status of a set that its backups don't protect. It does no I/O. */
public final class CoverageWarning {
  private CoverageWarning() {}

  /** Returns empty for what the status already reports as a problem, or in its recovery window. */
  public static Optional<String> of(UnitSet set, Instant now) {
    return SetCoverage.of(set, now).coverage().findings().stream()
        .flatMap(finding -> describe(set, finding).stream())
        .findFirst();
  }

  private static Optional<String> describe(UnitSet set, Finding finding) {
    String name = set.getMetadata().getName();
    String message =
        finding.message().replaceFirst("^It ", name + " ").replaceFirst("^Its ", name + "'s ");
    String optOut = Hint.DECLARE_DISPOSABLE.render(Subject.of(set));
    return switch (finding.reason()) {
      case NO_BACKUP, NOT_SCHEDULED ->
          Optional.of(
              set.getSpec().backup() == null
                  ? "%s To schedule backups, set spec.backup. %s".formatted(message, optOut)
                  : message);
      case ENGINE_WITHOUT_BACKUPS -> Optional.of(message + " " + optOut);
      case SCHEDULE_SUSPENDED, BACKUP_OVERDUE, BACKUP_TOO_OLD, TEST_RESTORE_FAILED ->
          Optional.of(message);
      default -> Optional.empty();
    };
  }
}
