package io.upm.operations.coverage;

import io.upm.api.UnitSet;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.StatusWarning;
import io.upm.operations.advice.Hint;
import io.upm.operations.advice.ProblemFinder.Subject;
import io.upm.operations.coverage.Coverage.Finding;
import java.time.Instant;
import java.util.Optional;

/** The warning in the status of a set that its backups don't protect. It does no I/O. */
public final class CoverageWarning {
  private CoverageWarning() {}

  /** Returns empty for what the status already reports as a problem, or in its recovery window. */
  public static Optional<StatusWarning> of(UnitSet set, Instant now) {
    return SetCoverage.of(set, now).coverage().findings().stream()
        .flatMap(finding -> describe(set, finding).stream())
        .findFirst();
  }

  private static Optional<StatusWarning> describe(UnitSet set, Finding finding) {
    String name = set.getMetadata().getName();
    String message =
        finding.message().replaceFirst("^It ", name + " ").replaceFirst("^Its ", name + "'s ");
    String optOut = Hint.DECLARE_DISPOSABLE.render(Subject.of(set));
    StatusRemedy disposable = StatusRemedy.run("disposable");
    StatusRemedy backups = StatusRemedy.open(Page.BACKUPS);
    return switch (finding.reason()) {
      case NO_BACKUP, NOT_SCHEDULED ->
          Optional.of(
              set.getSpec().backup() == null
                  ? StatusWarning.of(
                      "%s To schedule backups, set spec.backup. %s".formatted(message, optOut),
                      disposable,
                      backups)
                  : StatusWarning.of(message, backups));
      case ENGINE_WITHOUT_BACKUPS ->
          Optional.of(StatusWarning.of(message + " " + optOut, disposable));
      case UNITS_WITHOUT_BACKUP -> Optional.of(StatusWarning.of(message));
      case SCHEDULE_SUSPENDED, BACKUP_OVERDUE, BACKUP_TOO_OLD, TEST_RESTORE_FAILED ->
          Optional.of(StatusWarning.of(message, backups));
      default -> Optional.empty();
    };
  }
}
