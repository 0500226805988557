package io.upm.operations.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReport.State;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times that a set can be restored to. {@link #of} decides that for the runtime, the tool and
 * the hub, from Kubernetes objects or from the bucket. Has no side effects.
 *
 * @param until the last time that is known to be restorable; null while archiving keeps up
 * @param failing whether the window has stopped growing
 * @param gaps the periods in it whose logs are missing, in order
 * @param unknown whether the current end of the archive is unknown
 * @param observed if so, when this window was last reported; null if it never was
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RecoveryWindow(
    Instant from,
    @Nullable Instant until,
    boolean failing,
    List<Gap> gaps,
    boolean unknown,
    @Nullable Instant observed) {

  /** Returns empty without a full backup, and if the set archives no logs. */
  public static Optional<RecoveryWindow> of(StoredSet set) {
    return set.archive()
        .filter(archive -> !basesCoveredBy(archive, set).isEmpty())
        .or(() ->
            set.logArchive()
                ? Optional.of(ArchiveReport.of(State.UNKNOWN))
                : set.logsUntil().map(end -> new ArchiveReport(State.STORED, end, List.of())))
        .filter(archive -> !basesCoveredBy(archive, set).isEmpty())
        .filter(archive -> !ArchiveReport.Start.NONE.equals(archive.start()))
        .map(archive -> of(set, archive));
  }

  /** The times of a backup, as in {@link StoredBackup}. */
  private record Base(Instant time, Instant completeUntil) {}

  private static RecoveryWindow of(StoredSet set, ArchiveReport archive) {
    Base newest = basesCoveredBy(archive, set).getLast();
    Instant observed = archive.lastObserved();
    if (archive.state() == State.UNCHECKED) {
      return new RecoveryWindow(
          newest.time(),
          newest.time(),
          /* failing= */ true,
          List.of(),
          /* unknown= */ true,
          observed);
    }
    Instant from = startOf(set).orElseThrow();
    Instant logsEnd =
        archive.state() == State.CURRENT
            ? observed
            : Objects.requireNonNullElse(archive.until(), newest.completeUntil());
    boolean failing = archive.state() == State.FAILING;
    var gaps = new ArrayList<>(archive.gaps());
    gaps.addAll(CatalogCodec.recordedGaps(set));
    // A backup after the end of the logs can be restored, but not the time between them.
    // The next scheduled log backup closes that gap, unless it fails.
    if (logsEnd != null
        && (failing || archive.state() == State.STORED)
        && set.archive().isPresent()) {
      gaps.add(new Gap(logsEnd, newest.time()));
    }
    return new RecoveryWindow(
        from,
        logsEnd == null ? null : later(logsEnd, newest.time()),
        failing,
        mergeOverlapping(
            gaps.stream()
                .map(gap -> new Gap(later(gap.from(), from), gap.until()))
                // Times are shown in seconds, and some are recorded only that precisely.
                .filter(gap -> Duration.between(gap.from(), gap.until()).toSeconds() >= 1)
                .sorted(Comparator.comparing(Gap::from))
                .toList()),
        observed != null || archive.state() == State.UNKNOWN,
        observed);
  }

  /** Gaps that only touch stay apart, because the backup between them can be restored. */
  private static List<Gap> mergeOverlapping(List<Gap> sorted) {
    var merged = new ArrayList<Gap>();
    for (Gap gap : sorted) {
      if (!merged.isEmpty() && gap.from().isBefore(merged.getLast().until())) {
        Gap previous = merged.removeLast();
        merged.add(new Gap(previous.from(), later(previous.until(), gap.until())));
      } else {
        merged.add(gap);
      }
    }
    return List.copyOf(merged);
  }

  /** An outdated report says nothing about the logs around later backups. */
  private static List<Base> basesCoveredBy(ArchiveReport archive, StoredSet set) {
    Instant observed = Objects.requireNonNullElse(archive.lastObserved(), Instant.MAX);
    return Stream.concat(
            set.inheritedSince().map(time -> new Base(time, time)).stream(),
            set.bases().stream().map(base -> new Base(base.time(), base.completeUntil())))
        .filter(base -> !base.time().isAfter(observed))
        .sorted(Comparator.comparing(Base::time))
        .toList();
  }

  /**
   * Returns the time of the oldest backup. The primary knows which ones the bucket still has, and
   * the Backup objects show sooner what retention has deleted.
   */
  public static Optional<Instant> startOf(StoredSet set) {
    Instant inBucket =
        set.archive()
            .map(ArchiveReport::start)
            .flatMap(ArchiveReport.Start::time)
            .orElse(Instant.MIN);
    return set.inheritedSince()
        .or(() -> set.bases().stream().findFirst().map(base -> later(base.time(), inBucket)));
  }

  /**
   * Returns the gaps of a range that starts at a backup. If only a later backup is known to be
   * restorable, the time between the two is one.
   */
  public List<Gap> gapsSince(Instant backup) {
    // A Backup's time is rounded down, and the start of the window is rounded up.
    return backup.plusSeconds(1).isBefore(from)
        ? List.of(new Gap(backup, from))
        : gaps.stream().filter(gap -> gap.until().isAfter(backup)).toList();
  }

  /** Returns the part from a backup on. */
  public RecoveryWindow startingAt(Instant backup) {
    Instant start = later(from, backup);
    return new RecoveryWindow(start, until, failing, gapsSince(start), unknown, observed);
  }

  /**
   * Returns the part of a database that another one has replaced at a time. Its logs end where the
   * gap around that time begins. Without such a gap, their end is unknown.
   */
  public RecoveryWindow endingBefore(Instant replaced) {
    Optional<Instant> end =
        gaps.stream()
            .filter(gap -> !gap.until().isBefore(replaced) && gap.from().isBefore(replaced))
            .map(gap -> later(from, gap.from()))
            .findFirst();
    return new RecoveryWindow(
        from,
        end.orElse(null),
        /* failing= */ false,
        gaps.stream().filter(gap -> gap.until().isBefore(replaced)).toList(),
        /* unknown= */ end.isEmpty(),
        /* observed= */ null);
  }

  /** Whether nothing at all was reported about the logs. */
  public boolean lacksReport() {
    return unknown && !failing && observed == null;
  }

  /** Returns complete sentences for people. */
  public String describe() {
    Instant first = seconds(from.plusNanos(999_999_999));
    String exceptions =
        gaps.stream()
            .map(gap ->
                ", except between %s and %s"
                    .formatted(later(first, seconds(gap.from())), seconds(gap.until())))
            .collect(Collectors.joining());
    if (lacksReport()) {
      return "The end of the archived logs is unknown. A restore can reach times from %s%s."
          .formatted(first, exceptions);
    }
    return "%s reach %s%s.%s"
        .formatted(
            observed == null
                ? "A restore can"
                : "The end of the archived logs is unknown. At the last report, of %s, a restore could"
                    .formatted(observed),
            until != null && !until.isAfter(first)
                ? "only the backup of " + first
                : "any time from %s to %s".formatted(first, until == null ? "now" : seconds(until)),
            exceptions,
            failing ? " Later changes are not known to be archived." : "");
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  private static Instant seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
