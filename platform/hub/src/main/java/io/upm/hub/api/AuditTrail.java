package io.upm.hub.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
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

  /** How a change that takes time has ended so far. */
  record Outcome(State state, String message) {
    public static final Outcome RUNNING =
        new Outcome(State.RUNNING, "The change was accepted, and UPM is carrying it out.");

    /** Only a running or deferred change gets another state. */
    public enum State {
      @JsonProperty("running")
      RUNNING,
      @JsonProperty("succeeded")
      SUCCEEDED,
      @JsonProperty("deferred")
      DEFERRED,
      @JsonProperty("failed")
      FAILED,
      @JsonProperty("unknown")
      UNKNOWN
    }
  }

  /**
   * Writes an entry, makes the change, and records its outcome.
   *
   * @throws ApiProblem without making the change if the entry can't be written
   */
  <T> T record(Caller caller, Intent intent, Supplier<T> change);

  /**
   * Writes the entry of a change that is not attempted, and throws the refusal.
   *
   * @throws ApiProblem always; another one if the entry can't be written
   */
  default void refuse(Caller caller, Intent intent, ApiProblem refusal) {
    Boolean _ =
        record(
            caller,
            intent,
            () -> {
              throw refusal;
            });
  }

  /**
   * Checks a request's version before its change has an entry. A refusal is audited, unless the
   * request is a dry run.
   */
  default void requireVersion(ApiCall call, ObjectVersion current, Intent intent) {
    try {
      current.requireMatch(call);
    } catch (ApiProblem stale) {
      if (call.dryRun()) {
        throw stale;
      }
      refuse(call.caller(), intent, stale);
    }
  }

  /**
   * Like {@link #record}, for a change that goes on afterwards. Its entry has the outcome {@code
   * started} until {@link #report} gives it another.
   *
   * @param change gets the entry's number
   */
  <T> T start(Caller caller, Intent intent, LongFunction<T> change);

  /**
   * Records how a change that takes time is doing, unless it has ended before.
   *
   * @throws ApiProblem if the store is down
   */
  void report(long entry, Outcome outcome);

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

  /** Writes an entry that has failed, in the transaction that stores the failure. */
  void recordFailure(Handle transaction, Caller caller, Intent intent, String message);

  /**
   * Returns the latest changes that were made to an object, newest first; none if the store is
   * down.
   */
  List<PastChange> changesOf(String cluster, String project, String object, int limit);
}
