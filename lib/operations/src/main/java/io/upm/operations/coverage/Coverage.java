package io.upm.operations.coverage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import io.upm.api.CoverageStatus.LastBackup;
import io.upm.api.CoverageStatus.LastTestRestore;
import io.upm.api.CoverageStatus.Window;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How well a set's backups protect it. This is the output of {@code upm coverage} and of the hub.
 *
 * @param findings the reasons for the state, the most important first; empty if it is protected
 * @param restoreTime null if no restore was measured
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Coverage(
    State state,
    List<Finding> findings,
    @Nullable LastBackup lastBackup,
    @Nullable LastTestRestore lastTestRestore,
    @Nullable Window window,
    @Nullable RestoreTime restoreTime) {

  /** The worst state comes first, and within a state the oldest backup. */
  public static final Comparator<Coverage> WORST_FIRST =
      Comparator.comparing(Coverage::state)
          .thenComparing(one -> one.lastBackup() == null ? "" : one.lastBackup().time());

  private static final Pattern WORD = Pattern.compile("([A-Z])([A-Z]*)_?");

  /** The states, from the worst to those that need no attention. */
  public enum State {
    /** There is nothing to restore. */
    UNPROTECTED,
    /** There is a backup, but a restore would lose more than intended, or may fail. */
    AT_RISK,
    UNKNOWN,
    /** The set has data, and its engine has no backups. */
    UNSUPPORTED,
    PROTECTED,
    /** The set needs no backups of its own. */
    EXEMPT;

    @JsonValue
    public String text() {
      return camelCase(this);
    }
  }

  /** Why a set has its state. */
  public enum Reason {
    NO_BACKUP,
    FIRST_BACKUP_PENDING,
    UNITS_WITHOUT_BACKUP,
    NOT_SCHEDULED,
    SCHEDULE_SUSPENDED,
    SCHEDULE_INVALID,
    BACKUP_FAILED,
    BACKUP_OVERDUE,
    BACKUP_TOO_OLD,
    ARCHIVE_STALLED,
    ARCHIVE_UNKNOWN,
    GAP_SINCE_BACKUP,
    TEST_RESTORE_FAILED,
    TEST_RESTORE_TOO_OLD,
    RESTORE_TOO_SLOW,
    RESTORE_TIME_UNKNOWN,
    NOT_REPORTED,
    ENGINE_WITHOUT_BACKUPS,
    DISPOSABLE,
    TEMPORARY,
    STANDBY,
    NO_DATA,
    CLUSTER_MEMBER;

    @JsonValue
    public String text() {
      return camelCase(this);
    }
  }

  /**
   * @param message complete sentences for people
   */
  public record Finding(Reason reason, String message) {}

  /**
   * The duration of the last measured restore. Nothing is extrapolated from it.
   *
   * @param source {@code TestRestore} or {@code Restore}
   * @param measured when that restore ended
   * @param lowerBound whether the data has grown since, so that a restore now takes longer
   */
  public record RestoreTime(long seconds, String source, String measured, boolean lowerBound) {}

  public Coverage {
    findings = List.copyOf(findings);
  }

  private static String camelCase(Enum<?> value) {
    return WORD.matcher(value.name())
        .replaceAll(word -> word.group(1) + word.group(2).toLowerCase(Locale.ROOT));
  }
}
