package io.upm.hub.api;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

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
   * Returns the latest successful changes of an object, newest first; none if the store is down.
   */
  List<PastChange> changesOf(String cluster, String project, String object, int limit);
}
