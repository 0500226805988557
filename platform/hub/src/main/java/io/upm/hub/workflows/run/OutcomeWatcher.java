package io.upm.hub.workflows.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail.Outcome;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangeOutcomes;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.store.HubReplicas;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.operations.plan.Redaction;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the audit entry of each change that takes time its real outcome.
 *
 * <p>The changes are in the store, so they outlast a restart. A replica checks those that it has
 * made, and those of replicas that have stopped. Two may then check the same change, of whose
 * outcomes the audit log keeps the first. A change is checked less often as it gets older.
 */
public final class OutcomeWatcher implements ChangeOutcomes, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutcomeWatcher.class);
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);
  private static final int AGE_PER_INTERVAL = 10;
  private static final Duration TIMEOUT = Duration.ofHours(24);

  private record Followed(long auditEntry, String replica, String user, Instant created) {}

  private final FleetServices services;
  private final StepRoutes routes;
  private final Map<Long, Instant> nextChecks = new HashMap<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("outcomes").factory());

  public OutcomeWatcher(FleetServices services, StepRoutes routes) {
    this.services = services;
    this.routes = routes;
  }

  public void start() {
    var _ =
        thread.scheduleWithFixedDelay(
            this::checkDueChanges, 0, MIN_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void follow(long auditEntry, PlannedChange change, List<Written> writes) {
    ObjectNode result =
        HubJson.object()
            .put("cluster", change.cluster().name())
            .put("project", change.project())
            .put("object", change.object())
            .set(
                WrittenObject.FIELD,
                HubJson.MAPPER.valueToTree(writes.stream().map(WrittenObject::of).toList()));
    services
        .database()
        .changeEventually(
            "the change of audit entry " + auditEntry,
            insertion(services, auditEntry, change.cluster().caller(), result));
  }

  /**
   * Returns the transaction that has a change followed. It can be repeated.
   *
   * @param result as for {@link ChangeEffect}
   */
  static Consumer<Handle> insertion(
      FleetServices services, long auditEntry, Caller caller, JsonNode result) {
    return handle -> {
      delete(handle, auditEntry);
      handle.execute(
          "INSERT INTO followed_changes (audit_entry, replica_id, user_name, created_at, document) VALUES (?, ?, ?, ?, ?)",
          auditEntry,
          services.database().replicas().self(),
          caller.name(),
          services.clock().millis(),
          result.toString());
    };
  }

  private static void delete(Handle handle, long auditEntry) {
    handle.execute("DELETE FROM followed_changes WHERE audit_entry = ?", auditEntry);
  }

  private void checkDueChanges() {
    try {
      HubReplicas replicas = services.database().replicas();
      List<Followed> all = services.database().read(OutcomeWatcher::readAll);
      nextChecks
          .keySet()
          .retainAll(all.stream().map(Followed::auditEntry).collect(Collectors.toSet()));
      for (Followed change : all) {
        if (change.replica().equals(replicas.self())
            || !replicas.running().contains(change.replica())) {
          checkIfDue(change);
        }
      }
    } catch (ApiProblem e) {
      LOG.debug("The outcomes of changes wait for the store: {}", e.detail());
    } catch (RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.error("The outcome of a change can't be checked.", e);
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

  private void checkIfDue(Followed change) {
    Instant now = services.clock().instant();
    if (now.isBefore(nextChecks.getOrDefault(change.auditEntry(), now))) {
      return;
    }
    Duration age = Duration.between(change.created(), now);
    nextChecks.put(
        change.auditEntry(),
        now.plus(Collections.min(List.of(age.dividedBy(AGE_PER_INTERVAL), MAX_INTERVAL))));
    Outcome outcome = outcomeOf(progressOf(change), age);
    // What fails because the hub is stopping is no outcome of the change.
    if (outcome.state() != Outcome.State.RUNNING && !thread.isShutdown()) {
      services.audit().report(change.auditEntry(), outcome);
      services.database().change(handle -> delete(handle, change.auditEntry()));
    }
  }

  static Outcome outcomeOf(WrittenObject.Progress progress, Duration age) {
    String message = new Redaction(List.of()).text(progress.message());
    return switch (progress.state()) {
      case DONE -> new Outcome(Outcome.State.SUCCEEDED, message);
      case DEFERRED -> new Outcome(Outcome.State.DEFERRED, message);
      case FAILED, FAILED_REPEATABLY -> new Outcome(Outcome.State.FAILED, message);
      case RETRIED -> new Outcome(Outcome.State.FAILED, message + " UPM tries again by itself.");
      case UNKNOWN -> new Outcome(Outcome.State.UNKNOWN, message);
      case WAITING ->
          age.compareTo(TIMEOUT) < 0
              ? Outcome.RUNNING
              : new Outcome(
                  Outcome.State.UNKNOWN,
                  "The change had not ended after %d hours. %s"
                      .formatted(TIMEOUT.toHours(), message));
    };
  }

  /** Reads with the rights that the user has now. */
  private WrittenObject.Progress progressOf(Followed change) {
    try {
      Caller caller =
          services
              .accounts()
              .byName(change.user())
              .filter(account -> !account.created().isAfter(change.created()))
              .orElseThrow(() -> ApiProblem.notFound("The enabled account", change.user()))
              .caller();
      JsonNode result = readResult(change);
      if (!services.fleet().require(result.path("cluster").asText()).isResponsive()) {
        return new WrittenObject.Progress(
            WrittenObject.State.WAITING, "Its cluster doesn't answer.");
      }
      return new ChangeEffect(routes, result).check(caller);
    } catch (ApiProblem problem) {
      return RunTasks.isOutage(problem)
          ? new WrittenObject.Progress(WrittenObject.State.WAITING, problem.detail())
          : new WrittenObject.Progress(
              WrittenObject.State.UNKNOWN, "The change can't be followed: " + problem.detail());
    }
  }

  private JsonNode readResult(Followed change) {
    String document =
        services
            .database()
            .read(handle ->
                handle
                    .select(
                        "SELECT document FROM followed_changes WHERE audit_entry = ?",
                        change.auditEntry())
                    .mapTo(String.class)
                    .findOne())
            .orElse("{}");
    try {
      return HubJson.MAPPER.readTree(document);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
