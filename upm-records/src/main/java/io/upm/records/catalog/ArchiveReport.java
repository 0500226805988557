package io.upm.records.catalog;

import java.time.Instant;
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
   * @param isInherited whether another set may have taken it, so that there is no Backup object for it
   */
  public record Start(Optional<Instant> time, boolean isInherited) {
    public static final Start NONE = new Start(Optional.empty(), /* isInherited= */ false);
  }

  /** A period that can't be restored. */
  public record Gap(Instant from, Instant until) {}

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
