package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangeOutcomes;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.workflows.definition.StepRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the audit entry of each change that takes time its real outcome. It reads the progress of
 * the {@link FollowedChanges} from their clusters.
 */
public final class OutcomeWatcher implements ChangeOutcomes, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutcomeWatcher.class);
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  private final FleetServices services;
  private final StepRoutes routes;
  private final FollowedChanges changes;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("outcomes").factory());

  public OutcomeWatcher(FleetServices services, StepRoutes routes) {
    this.services = services;
    this.routes = routes;
    this.changes = FollowedChanges.of(services);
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
            .<ObjectNode>set(ChangeEffect.GOAL, HubJson.MAPPER.valueToTree(change.goal()))
            .set(
                WrittenObject.FIELD,
                HubJson.MAPPER.valueToTree(writes.stream().map(WrittenObject::of).toList()));
    services
        .database()
        .changeEventually(
            "the change of audit entry " + auditEntry,
            changes.insertion(auditEntry, change.cluster().caller().name(), result));
  }

  private void checkDueChanges() {
    try {
      // What fails because the hub is stopping is no outcome of the change.
      changes.checkDue((change, result) ->
          Optional.of(progressOf(change, result)).filter(_ -> !thread.isShutdown()));
    } catch (ApiProblem e) {
      LOG.debug("The outcomes of changes wait for the store: {}", e.detail());
    } catch (RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.error("The outcome of a change can't be checked.", e);
      }
    }
  }

  /** Reads with the rights that the user has now. */
  private WrittenObject.Progress progressOf(FollowedChanges.Followed change, JsonNode result) {
    try {
      Caller caller =
          services
              .accounts()
              .byName(change.user())
              .filter(account -> !account.created().isAfter(change.created()))
              .orElseThrow(() -> ApiProblem.notFound("The enabled account", change.user()))
              .caller();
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

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
