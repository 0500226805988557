package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.store.StoreKeys;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.hub.workflows.definition.WorkflowParser;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;

/** Plans runs, and stores what users ask of them. A {@link RunWorker} does the rest. */
public record StoredRuns(
    WorkflowCatalog catalog, StepRoutes routes, RunStore store, RunWorker worker) implements Runs {
  @Override
  public RunPlan plan(RunRequest request) {
    Workflow workflow = catalog.require(request.workflow());
    ObjectNode parameters = workflow.parameters().read(request.parameters());
    return new RunPlanner(routes, workflow, parameters, request.requester()).plan().plan();
  }

  @Override
  public long start(RunRequest request, RunPlan plan, ToLongFunction<Handle> insertTicket) {
    Workflow workflow = catalog.require(request.workflow());
    var data =
        new Run.Data(workflow.parameters().read(request.parameters()), HubJson.object(), null);
    String requester = request.requester().name();
    String accountId =
        services()
            .accounts()
            .byName(requester)
            .orElseThrow(() -> ApiProblem.notFound("User", requester))
            .id();
    Instant now = store.now();
    long ticket =
        services()
            .database()
            .write(handle -> {
              var identity =
                  new Run.Identity(
                      insertTicket.applyAsLong(handle), StoreKeys.newId(now), requester, accountId);
              var run =
                  new Run(identity, workflow, plan, RunDecide.requested(workflow, now), data, "");
              RunTable.insert(handle, run, store.seal(run), now);
              return run.ticket();
            });
    worker.signal();
    return ticket;
  }

  @Override
  public Optional<RunView> find(long ticket) {
    return services().database().read(handle -> RunTable.find(handle, ticket)).map(this::toView);
  }

  @Override
  public void wake(long ticket) {
    changeAndWake(ticket, _ -> {});
  }

  @Override
  public void cancel(long ticket, Caller by) {
    changeAndWake(
        ticket,
        handle -> {
          RunTable.Row row = require(handle, ticket);
          if (row.progress().state().hasEnded()) {
            throw ApiProblem.conflict(
                "The run of ticket %d has ended, so there is nothing to cancel.".formatted(ticket));
          }
          if (row.cancelledBy().isEmpty()) {
            RunTable.requestCancel(handle, ticket, by.name());
          }
        });
    services().feed().publishStoreChange("tickets");
  }

  @Override
  public void retry(long ticket, Caller by) {
    changeAndWake(
        ticket,
        handle -> {
          RunTable.Row row = require(handle, ticket);
          requireRetryable(row);
          Run run = RunDecide.retried(RunStore.toRun(row, store.open(row)), by.name(), store.now());
          RunTable.saveProgress(handle, run, store.seal(run));
          store
              .supervisor()
              .stateChanged(handle, ticket, run.progress().state(), run.progress().message());
        });
    services().feed().publishStoreChange("tickets");
  }

  private static void requireRetryable(RunTable.Row row) {
    if (row.progress().state() != RunState.FAILED) {
      throw ApiProblem.conflict(
          "The run of ticket %d has not failed, so it can't be retried."
              .formatted(row.identity().ticket()));
    }
    RunStore.restoreOf(row)
        .ifPresent(message -> {
          throw ApiProblem.conflict(message);
        });
    if (row.sealed().isEmpty()) {
      throw ApiProblem.conflict(
          "The run failed more than %d days ago, so its parameters were erased. Request a new ticket."
              .formatted(RunDecide.RETRY_PERIOD.toDays()));
    }
  }

  private void changeAndWake(long ticket, Consumer<Handle> change) {
    services()
        .database()
        .change(handle -> {
          change.accept(handle);
          RunTable.wake(handle, ticket, store.now());
        });
    worker.signal();
  }

  private static RunTable.Row require(Handle handle, long ticket) {
    return RunTable.find(handle, ticket)
        .orElseThrow(() -> ApiProblem.notFound("Run", String.valueOf(ticket)));
  }

  private RunView toView(RunTable.Row row) {
    RunProgress progress = row.progress();
    List<Workflow.Step> steps =
        WorkflowParser.parse(row.source(), WorkflowParser.Routes.UNCHECKED).steps();
    return new RunView(
        row.identity().ticket(),
        row.workflow(),
        RunTable.fromJson(row.shownParameters(), JsonNode.class),
        progress.state(),
        progress.message(),
        progress.attempt(),
        !row.cancelledBy().isEmpty() && !progress.state().hasEnded(),
        progress.remains(),
        IntStream.range(0, steps.size())
            .mapToObj(index -> toView(steps.get(index), progress.steps().get(index)))
            .toList());
  }

  private static RunView.Step toView(Workflow.Step step, RunProgress.Step progress) {
    return new RunView.Step(
        step.name(),
        step.kind(),
        step.title(),
        progress.status().name().toLowerCase(Locale.ROOT),
        progress.message(),
        progress.started(),
        progress.ended(),
        progress.deadline());
  }

  private FleetServices services() {
    return store.services();
  }
}
