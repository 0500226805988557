package io.upm.operations.backup;

import io.upm.api.Backup;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.TypedTime;
import io.upm.spi.capability.Accident;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The backup that a restore starts from, and how far it replays the logs. Has no side effects.
 *
 * @param until the restore action's parameter {@code until}; empty for the backup alone
 * @param notBefore the target is not before this time; {@link Instant#MIN} if that is unknown
 */
public record RestoreChoice(StoredBackup base, String until, Instant notBefore) {
  public RestoreChoice(StoredBackup base, String until) {
    this(
        base,
        until,
        until.equals(LATEST) ? Instant.MAX : TypedTime.parse(until).orElse(Instant.MIN));
  }

  /**
   * Returns the newest snapshot between the backup and the target, from which the restore can start
   * instead. The plugin checks that it is on the way, and otherwise uses the backup.
   *
   * @param backups those of the namespace in which the restore runs, and the set has run
   */
  public Optional<StoredBackup> snapshotAmong(List<Backup> backups, String set) {
    return backups.stream()
        .filter(one -> one.getSpec().takesSnapshot() && CatalogCodec.setOf(one).equals(set))
        .flatMap(one -> CatalogCodec.fromObject(one).stream())
        .filter(one ->
            one.generation().equals(base.generation()) && one.version().equals(base.version()))
        .filter(one -> one.time().isAfter(base.time()) && !one.time().isAfter(notBefore))
        .max(Comparator.comparing(StoredBackup::time));
  }

  /** Stands for everything that was archived. */
  public static final String LATEST = "latest";

  /**
   * Chooses the backup.
   *
   * @param id the backup that the user named; empty for the newest one that fits
   * @param until the target as the user wrote it; empty for the named backup alone, or for the
   *     latest state if none is named
   * @throws ViewException if the target can't be restored
   */
  public static RestoreChoice of(StoredSet set, String id, String until, Instant now) {
    if (set.drills().bases().stream().anyMatch(backup -> isNamed(backup, id.strip()))) {
      return of(set.drills(), id, until, now);
    }
    List<StoredBackup> bases = bases(set, id.strip());
    String target = until.strip();
    if (target.isEmpty() && !id.isBlank()) {
      return new RestoreChoice(bases.getLast(), "");
    }
    if (target.isEmpty() || target.equalsIgnoreCase(LATEST)) {
      return latest(set, newestFor(Instant.MAX, set, bases).orElseThrow());
    }
    Optional<Instant> time = TypedTime.parse(target);
    if (time.isPresent()) {
      return atTime(set, bases, time.get(), now);
    }
    if (id.isBlank() || target.matches("\\d{4}-\\d\\d-.*")) {
      String message =
          "\"%s\" is not allowed: %s, or latest. A log position also needs "
              .formatted(target, TypedTime.advice(target));
      throw new ViewException(
          ViewException.Kind.INVALID,
          "--until: " + message + "--backup.",
          message + "a chosen backup.");
    }
    return new RestoreChoice(bases.getLast(), target);
  }

  /**
   * Chooses the backup for a restore that stops just before an accident.
   *
   * @throws ViewException if no backup is that old
   */
  public static RestoreChoice before(StoredSet set, Accident accident) {
    List<StoredBackup> bases = bases(set, /* id= */ "");
    // A backup's time may be rounded down, so one of the same second is the last resort.
    return newestFor(accident.time().minusSeconds(1), set, bases)
        .or(() -> newestFor(accident.time(), set, bases))
        .map(base -> {
          Namesakes.of(set).requireUnambiguous(base, Optional.of(accident.time()));
          return new RestoreChoice(base, accident.target(), accident.time().minusSeconds(1));
        })
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.REFUSED,
                "Transaction %s of %s is before the recovery window: backup %s is the earliest, and ended at %s."
                    .formatted(
                        accident.transaction(),
                        accident.time(),
                        bases.getFirst().id(),
                        bases.getFirst().time())));
  }

  /**
   * Whether the target may be in logs that the set hasn't archived yet. Takes the arguments of
   * {@link #of}.
   */
  public static boolean needsNewestLogs(StoredSet set, String id, String until, Instant now) {
    String target = until.strip();
    if (target.isEmpty()) {
      return id.isBlank();
    }
    return TypedTime.parse(target)
        .map(time ->
            !time.isAfter(now) && set.logsUntil().filter(end -> !end.isBefore(time)).isEmpty())
        .orElse(target.equalsIgnoreCase(LATEST) || !id.isBlank());
  }

  /** Whether the set's own backups don't lead to a target. Takes the arguments of {@link #of}. */
  public static boolean needsInheritedBackup(StoredSet set, String id, String until) {
    Optional<ArchiveReport.Start> start = set.archive().map(ArchiveReport::start);
    return id.isBlank()
        && start.isPresent()
        && newestFor(TypedTime.parse(until.strip()).orElse(Instant.MAX), set, set.bases())
            .map(own -> start.get().wasElsewhereAt(own.time()))
            .orElse(start.get().isInherited());
  }

  private static boolean isNamed(StoredBackup backup, String id) {
    return !id.isEmpty() && (id.equals(backup.id()) || id.equals(backup.location()));
  }

  private static List<StoredBackup> bases(StoredSet set, String id) {
    List<StoredBackup> bases =
        set.bases().stream().filter(backup -> id.isEmpty() || isNamed(backup, id)).toList();
    if (bases.isEmpty()) {
      for (StoredSet.Skipped skipped : set.skipped()) {
        if (id.isEmpty() || id.equals(skipped.id()) || id.equals(skipped.location())) {
          throw new ViewException(ViewException.Kind.NOT_FOUND, skipped.message());
        }
      }
      if (id.isEmpty() && !set.drills().bases().isEmpty()) {
        String message =
            "%s has only backups of a drill that has ended. Restore its source instead. To get the drill's data,"
                .formatted(set.path());
        String drill = set.drills().bases().getLast().id();
        throw new ViewException(
            ViewException.Kind.NOT_FOUND,
            "%s add: --backup %s".formatted(message, drill),
            "%s choose the backup %s.".formatted(message, drill));
      }
      throw ViewException.withCommand(
          ViewException.Kind.NOT_FOUND,
          "%s has no full or incremental backup%s."
              .formatted(set.path(), id.isEmpty() ? "" : " \"" + id + "\""),
          "To list its backups, run: upm backups " + set.path());
    }
    return bases;
  }

  /** A backup that a forced promotion has left behind is taken only if there is no other. */
  private static Optional<StoredBackup> newestFor(
      Instant target, StoredSet set, List<StoredBackup> bases) {
    return bases.reversed().stream()
        .filter(backup -> !backup.time().isAfter(target))
        .max(Comparator.comparing(backup -> set.leadsTo(target, backup)));
  }

  /** The end of log backups is fixed here, so that all units of the new set restore the same. */
  private static RestoreChoice latest(StoredSet set, StoredBackup base) {
    Optional<StoredSet.Skipped> head = skippedHead(set);
    if (head.isPresent() && !set.logArchive()) {
      String message =
          "The end of the archived logs is unknown: %s You can still restore to a time"
              .formatted(head.get().message());
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s with --until, or the backup alone with: --backup %s".formatted(message, base.id()),
          "%s, or the backup %s alone.".formatted(message, base.id()));
    }
    return new RestoreChoice(
        base,
        set.logArchive()
            ? LATEST
            : set.logsUntilRecreation(base)
                .or(set::logsUntil)
                .filter(base.time()::isBefore)
                .map(Instant::toString)
                .orElse(""));
  }

  /** Only the latest state needs the head. The plugin finds a time in the archive's index. */
  private static Optional<StoredSet.Skipped> skippedHead(StoredSet set) {
    return set.skipped().stream().filter(one -> one.id().equals(CatalogKeys.LOG_HEAD)).findFirst();
  }

  private static RestoreChoice atTime(
      StoredSet set, List<StoredBackup> bases, Instant time, Instant now) {
    if (time.isAfter(now)) {
      throw refusal(
          time,
          "it is in the future. Omit --until to restore everything that was archived.",
          "it is in the future. Omit the time to restore everything that was archived.");
    }
    StoredBackup base =
        newestFor(time, set, bases)
            .orElseThrow(() ->
                refusal(
                    time,
                    "backup %s is the earliest, and ended at %s."
                        .formatted(bases.getFirst().id(), bases.getFirst().time())));
    Namesakes.of(set).requireUnambiguous(base, Optional.of(time));
    if (set.logArchive()
        || skippedHead(set).isPresent()
        || set.logsUntil().filter(end -> !end.isBefore(time)).isPresent()) {
      return new RestoreChoice(base, time.toString());
    }
    Optional<Instant> end = set.logsUntil().filter(base.time()::isBefore);
    if (end.isPresent()) {
      throw refusal(
          time,
          "the archived logs end at %s. Use that time, or an earlier one.".formatted(end.get()));
    }
    String reason =
        "no logs were archived after the backup of %s. To restore that,".formatted(base.time());
    throw refusal(
        time,
        "%s replace --until by: --backup %s".formatted(reason, base.id()),
        "%s choose the backup %s instead of a time.".formatted(reason, base.id()));
  }

  private static ViewException refusal(Instant time, String reason) {
    return refusal(time, reason, reason);
  }

  private static ViewException refusal(Instant time, String reason, String reasonWithoutOptions) {
    String start = time + " can't be restored: ";
    return new ViewException(
        ViewException.Kind.REFUSED, "--until: " + start + reason, start + reasonWithoutOptions);
  }

  /**
   * Returns what may keep this restore from its target. These aren't refusals, because a recorded
   * gap may be wider than the missing logs, and the archive may still grow.
   */
  public List<String> warnings(StoredSet set) {
    var warnings = new ArrayList<>(set.skipped().stream().map(StoredSet.Skipped::message).toList());
    if (set.isFromDrill(base)) {
      warnings.add("%s: backup %s has the data of a drill.".formatted(set.path(), base.id()));
      return warnings;
    }
    RecoveryWindow window = RecoveryWindow.of(set).orElse(null);
    if (until.isEmpty() || window == null) {
      return warnings;
    }
    Optional<Instant> time = TypedTime.parse(until);
    Instant target = time.orElseGet(() -> endOfGeneration(set));
    window.gapsSince(base.time()).stream()
        .filter(gap -> gap.from().isBefore(target))
        .map(gap ->
            "%s: logs are missing between %s and %s. A restore that needs them fails."
                .formatted(set.path(), gap.from(), gap.until()))
        .forEach(warnings::add);
    set.fencedWarning().ifPresent(warnings::add);
    boolean isIntactLatest = time.isEmpty() && !window.failing() && !window.unknown();
    if (window.until() != null && target.isAfter(window.until()) && !isIntactLatest) {
      warnings.add(
          "%s: %s%s"
              .formatted(
                  set.path(),
                  window.describe(),
                  time.map(" The restore fails unless the logs reach %s."::formatted).orElse("")));
    }
    return warnings;
  }

  /** The logs of a later database with the same name are never replayed. */
  private Instant endOfGeneration(StoredSet set) {
    StoredBackup last =
        set.bases().stream()
            .filter(other -> other.generation().equals(base.generation()))
            .reduce(base, (_, later) -> later);
    return last.equals(set.bases().getLast()) ? Instant.MAX : last.time();
  }

  /** Describes what is restored. */
  public String description() {
    String logs =
        switch (until) {
          case "" -> "without later changes";
          case LATEST -> "and all archived logs";
          default -> "and the archived logs up to " + until;
        };
    return "backup %s of %s, %s"
        .formatted(base.id(), base.time().truncatedTo(ChronoUnit.SECONDS), logs);
  }
}
