package io.upm.hub.api;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records changes before they are made. */
public interface AuditTrail {
  /**
   * What is about to happen.
   *
   * @param action such as {@code unitset.create}
   * @param cluster empty for a change of the hub itself, as is {@code project}
   * @param object the name of what is changed; for anything that belongs to a UnitSet, that of the
   *     set
   * @param diff what was requested, without secrets
   */
  record Intent(
      String action, String cluster, String project, String object, String summary, String diff) {
    public static Intent inHub(String action, String object, String summary, String diff) {
      return new Intent(action, "", "", object, summary, diff);
    }
  }

  /** A successful change, for a timeline. */
  record PastChange(Instant time, String user, String action, String summary) {}

  /**
   * Writes an entry, makes the change, and records its outcome.
   *
   * @throws ApiProblem without making the change if the entry can't be written
   */
  <T> T record(Caller caller, Intent intent, Supplier<T> change);

  /**
   * Writes the intent of a change that another replica may finish, and returns the entry's number.
   *
   * @throws ApiProblem if the entry can't be written
   */
  long begin(Caller caller, Intent intent);

  /**
   * Records an entry's outcome, unless it has one already.
   *
   * @param failure null after a success
   * @throws ApiProblem if the store is down
   */
  void complete(long entry, @Nullable ApiProblem failure);

  /**
   * Returns the latest successful changes of an object, newest first; none if the store is down.
   */
  List<PastChange> changesOf(String cluster, String project, String object, int limit);
}
