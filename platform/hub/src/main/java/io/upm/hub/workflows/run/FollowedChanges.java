package io.upm.hub.workflows.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.store.HubReplicas;
import io.upm.operations.plan.Redaction;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The changes whose audit entries have no final outcome yet.
 *
 * <p>They are in the store, so they outlast a restart. A replica checks those that it has made, and
 * those of replicas that have stopped. Two may then check the same change, of whose final outcomes
 * the audit log keeps the first. A change is checked less often as it gets older. The time in which
 * it is deferred doesn't count towards its timeout.
 */
final class FollowedChanges {
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);
  private static final int AGE_PER_INTERVAL = 10;
  private static final Duration TIMEOUT = Duration.ofHours(24);

  /** How often the store records that a change is still deferred. */
  private static final Duration DEFERRAL_INTERVAL = Duration.ofHours(1);

  record Followed(long auditEntry, String replica, String user, Instant created) {}

  private final HubDatabase database;
  private final InstantSource clock;
  private final BiConsumer<Long, Outcome> audit;
  private final Map<Long, Instant> nextChecks = new HashMap<>();

  /**
   * @param audit records the outcome of an entry
   */
  FollowedChanges(HubDatabase database, InstantSource clock, BiConsumer<Long, Outcome> audit) {
    this.database = database;
    this.clock = clock;
    this.audit = audit;
  }

  static FollowedChanges of(FleetServices services) {
    return new FollowedChanges(services.database(), services.clock(), services.audit()::report);
  }

  /**
   * Returns the transaction that has a change followed. It can be repeated.
   *
   * @param result as for {@link ChangeEffect}
   */
  Consumer<Handle> insertion(long auditEntry, String user, JsonNode result) {
    return handle -> {
      delete(handle, auditEntry);
      handle.execute(
          "INSERT INTO followed_changes (audit_entry, replica_id, user_name, created_at, document) VALUES (?, ?, ?, ?, ?)",
          auditEntry,
          database.replicas().self(),
          user,
          clock.millis(),
          result.toString());
    };
  }

  private static void delete(Handle handle, long auditEntry) {
    handle.execute("DELETE FROM followed_changes WHERE audit_entry = ?", auditEntry);
  }

  /**
   * Checks each change that is due, and records what is new. Only one thread may call this.
   *
   * @param progress gets a change and its result, and returns empty to leave it as it is
   */
  void checkDue(BiFunction<Followed, JsonNode, Optional<WrittenObject.Progress>> progress) {
    HubReplicas replicas = database.replicas();
    List<Followed> all = database.read(FollowedChanges::readAll);
    nextChecks
        .keySet()
        .retainAll(all.stream().map(Followed::auditEntry).collect(Collectors.toSet()));
    for (Followed change : all) {
      boolean isOwn =
          change.replica().equals(replicas.self())
              || !replicas.running().contains(change.replica());
      if (isOwn && scheduleIfDue(change)) {
        readResult(change)
            .ifPresent(result ->
                progress.apply(change, result).ifPresent(seen -> record(change, result, seen)));
      }
    }
  }

  private static List<Followed> readAll(Handle handle) {
    return handle
        .select("SELECT audit_entry, replica_id, user_name, created_at FROM followed_changes")
        .map((row, _) ->
            new Followed(
                row.getLong(1),
                row.getString(2),
                row.getString(3),
                Instant.ofEpochMilli(row.getLong(4))))
        .list();
  }

  /** Returns whether the change is due, and then sets the time of its next check. */
  private boolean scheduleIfDue(Followed change) {
    Instant now = clock.instant();
    if (now.isBefore(nextChecks.getOrDefault(change.auditEntry(), now))) {
      return false;
    }
    Duration age = Duration.between(change.created(), now);
    nextChecks.put(
        change.auditEntry(),
        now.plus(Collections.min(List.of(age.dividedBy(AGE_PER_INTERVAL), MAX_INTERVAL))));
    return true;
  }

  private void record(Followed change, ObjectNode result, WrittenObject.Progress progress) {
    Optional<Instant> deferred =
        Optional.ofNullable(result.path(ChangeEffect.LAST_DEFERRED).textValue())
            .map(Instant::parse);
    Duration waited = Duration.between(deferred.orElse(change.created()), clock.instant());
    Outcome outcome = outcomeOf(progress, waited);
    switch (outcome.state()) {
      case RUNNING -> {}
      case DEFERRED -> {
        if (deferred.isEmpty()) {
          audit.accept(change.auditEntry(), outcome);
        }
        if (deferred.isEmpty() || waited.compareTo(DEFERRAL_INTERVAL) >= 0) {
          saveResult(change, result.put(ChangeEffect.LAST_DEFERRED, clock.instant().toString()));
        }
      }
      case SUCCEEDED, FAILED, UNKNOWN -> {
        audit.accept(change.auditEntry(), outcome);
        database.change(handle -> delete(handle, change.auditEntry()));
      }
    }
  }

  private static Outcome outcomeOf(WrittenObject.Progress progress, Duration waited) {
    String message = new Redaction(List.of()).text(progress.message());
    return switch (progress.state()) {
      case DONE -> new Outcome(Outcome.State.SUCCEEDED, message);
      case DEFERRED -> new Outcome(Outcome.State.DEFERRED, message);
      case FAILED, FAILED_REPEATABLY -> new Outcome(Outcome.State.FAILED, message);
      case RETRIED -> new Outcome(Outcome.State.FAILED, message + " UPM tries again by itself.");
      case UNKNOWN -> new Outcome(Outcome.State.UNKNOWN, message);
      case WAITING ->
          waited.compareTo(TIMEOUT) < 0
              ? Outcome.RUNNING
              : new Outcome(
                  Outcome.State.UNKNOWN,
                  "The change had not ended after %d hours. %s"
                      .formatted(TIMEOUT.toHours(), message));
    };
  }

  /** Returns empty if another replica has just recorded the outcome. */
  private Optional<ObjectNode> readResult(Followed change) {
    return database
        .read(handle ->
            handle
                .select(
                    "SELECT document FROM followed_changes WHERE audit_entry = ?",
                    change.auditEntry())
                .mapTo(String.class)
                .findOne())
        .map(document -> {
          try {
            return HubJson.MAPPER.readValue(document, ObjectNode.class);
          } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private void saveResult(Followed change, JsonNode result) {
    database.change(handle ->
        handle.execute(
            "UPDATE followed_changes SET document = ? WHERE audit_entry = ?",
            result.toString(),
            change.auditEntry()));
  }
}
