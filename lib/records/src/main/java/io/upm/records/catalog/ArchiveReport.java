package io.upm.records.catalog;

import io.upm.records.standby.SetHistory;
import io.upm.records.standby.SetHistory.Term;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a primary or the bucket says about a set's archived logs.
 *
 * @param until where the logs end, if the state has such a time
 * @param lastObserved when the report was last true; null while it is current
 * @param start what a primary has found of the backups; null if it hasn't checked them
 */
public record ArchiveReport(
    State state,
    @Nullable Instant until,
    List<Gap> gaps,
    @Nullable Instant lastObserved,
    @Nullable Start start) {
  /**
   * The oldest usable backup in the bucket.
   *
   * @param time empty if there is none
   * @param isInherited whether another set may have taken it, so that there is no Backup object for
   *     it
   * @param elsewhere the periods in which another set was the primary. The set's own backups of
   *     those, as from a drill, are no part of its history
   */
  public record Start(Optional<Instant> time, boolean isInherited, List<Gap> elsewhere) {
    public static final Start NONE =
        new Start(Optional.empty(), /* isInherited= */ false, List.of());

    /** Describes the oldest backup of a history, which is in the given folder. */
    public static Start of(Instant time, String folder, SetHistory history) {
      var elsewhere = new ArrayList<Gap>();
      Instant previousEnd = Instant.EPOCH;
      for (Term term : history.terms()) {
        if (!term.folder().equals(history.set()) && term.until().isAfter(time)) {
          elsewhere.add(new Gap(previousEnd, term.until()));
        }
        previousEnd = term.until();
      }
      for (Term drill : history.drills()) {
        if (drill.folder().equals(history.set())
            && elsewhere.stream().noneMatch(one -> one.covers(drill.since()))) {
          elsewhere.add(new Gap(drill.since(), drill.until()));
        }
      }
      return new Start(Optional.of(time), !folder.equals(history.set()), elsewhere);
    }

    public boolean wasElsewhereAt(Instant when) {
      return elsewhere.stream().anyMatch(one -> one.covers(when));
    }
  }

  /** A period that the set's logs don't cover. */
  public record Gap(Instant from, Instant until) {
    /** Whether a time is inside it. Both of its ends can be restored. */
    public boolean covers(Instant time) {
      return time.isAfter(from) && time.isBefore(until);
    }
  }

  /** The states of an archive, from the worst to the best. */
  public enum State {
    /** The primary couldn't check it, so it may have gaps anywhere. */
    UNCHECKED,
    /** It has stopped growing. Without a time, it doesn't continue the newest backup. */
    FAILING,
    /** Nothing says where it ends. */
    UNKNOWN,
    /** It ends at the given time. */
    STORED,
    /** It keeps up with the primary. */
    CURRENT
  }

  public ArchiveReport(State state, @Nullable Instant until, List<Gap> gaps) {
    this(state, until, gaps, /* lastObserved= */ null, /* start= */ null);
  }

  public ArchiveReport startingAt(@Nullable Start oldest) {
    return new ArchiveReport(state, until, gaps, lastObserved, oldest);
  }

  public static ArchiveReport of(State state) {
    return new ArchiveReport(state, /* until= */ null, List.of());
  }
}
