package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.definition.Template;
import io.upm.hub.workflows.definition.Workflow;
import io.upm.hub.workflows.run.RunSupervisor.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one task of a run, as its requester, and returns what came of it. */
record RunTasks(
    FleetServices services, StepRoutes routes, RunSupervisor supervisor, RunLease lease, Run run) {
  private static final Logger LOG = LoggerFactory.getLogger(RunTasks.class);

  /**
   * @throws ApiProblem only if the store is unavailable
   * @throws RunLease.Lost if this replica may no longer work on the run
   */
  RunOutcome perform(RunDecide.Task task) {
    try {
      return switch (task) {
        case CLEAR -> clear();
        case STEP -> performStep();
        case SEND -> new ApplyStep(services, routes, lease, run, requester()).sendNext();
        case CANCEL -> cancel();
      };
    } catch (ApiProblem problem) {
      if (problem.reason() == ApiProblem.Reason.STORE_UNAVAILABLE) {
        throw problem;
      }
      return isOutage(problem)
          ? new RunOutcome.Unavailable(problem.detail())
          : new RunOutcome.Failed(explain(run, problem));
    } catch (RunLease.Lost lost) {
      throw lost;
    } catch (RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new RunLease.Lost();
      }
      LOG.error("Step {} of run {} has failed.", run.step().name(), run.ticket(), e);
      return new RunOutcome.Failed("The hub had an internal error. See its log.");
    }
  }

  static boolean isOutage(ApiProblem problem) {
    return Set.of(
            ApiProblem.Reason.CLUSTER_UNAVAILABLE,
            ApiProblem.Reason.STORE_UNAVAILABLE,
            ApiProblem.Reason.RATE_LIMITED)
        .contains(problem.reason());
  }

  static String explain(Run run, ApiProblem problem) {
    return problem.reason() == ApiProblem.Reason.FORBIDDEN
        ? "The run has the rights of %s, and they are not enough now. %s"
            .formatted(run.identity().requester(), problem.detail())
        : problem.detail();
  }

  private RunOutcome clear() {
    Verdict verdict = verdict();
    if (verdict.kind() != Verdict.Kind.PROCEED) {
      return new RunOutcome.Held(verdict);
    }
    RunPlanner planner = planner(requester());
    Optional<RunStore.Blocker> blocker = lease.lockTargets(run.plan());
    if (blocker.isPresent() && !supervisor.isEmergency(run.ticket())) {
      return new RunOutcome.Waiting(
          "Ticket %1$d is changing %2$s. This run starts once that has ended. To start sooner, cancel ticket %1$d."
              .formatted(blocker.get().ticket(), blocker.get().target()));
    }
    if (run.progress().begun() || run.data().journal() != null) {
      return new RunOutcome.Cleared(HubJson.object(), run.progress().uids());
    }
    RunPlanner.Planned planned = planner.plan();
    return changeOf(planned)
        .orElseGet(() -> new RunOutcome.Cleared(planned.results(), planned.uids()));
  }

  private RunOutcome performStep() {
    return switch (run.step().action()) {
      case Workflow.Plan _ -> new RunOutcome.Done("");
      case Workflow.Approve _ -> passOn(Verdict.Kind.PROCEED, Verdict.Kind.AWAIT_WINDOW);
      case Workflow.Window _ -> passOn(Verdict.Kind.PROCEED);
      case Workflow.Pause pause -> pause(pause);
      case Workflow.Check check -> check(check);
      case Workflow.Apply apply -> journal(apply);
      case Workflow.Await await -> await(await);
      case Workflow.AwaitEffect await ->
          new ChangeFollower(services, routes, run, await.step()).checkEffect(requester());
      // The store sends it in the transaction that ends the step.
      case Workflow.Notify notify ->
          new RunOutcome.Done(Template.message(notify.message(), run.scope()));
    };
  }

  private RunOutcome passOn(Verdict.Kind... kinds) {
    Verdict verdict = verdict();
    return List.of(kinds).contains(verdict.kind())
        ? new RunOutcome.Done("")
        : new RunOutcome.Held(verdict);
  }

  private RunOutcome pause(Workflow.Pause pause) {
    JsonNode time = Template.resolve(TextNode.valueOf(pause.time()), run.scope());
    Instant until =
        RequestFields.of(HubJson.object().put("time", time.asText()), "")
            .time("time")
            .orElseGet(
                () -> Objects.requireNonNull(run.stepProgress().started()).plus(pause.duration()));
    return until.isAfter(services.clock().instant())
        ? new RunOutcome.Sleeping(until)
        : new RunOutcome.Done("");
  }

  private RunOutcome check(Workflow.Check check) {
    StepReader.Finding finding = read(check.reading());
    return finding
        .failure()
        .or(finding::unmet)
        .<RunOutcome>map(RunOutcome.Failed::new)
        .orElseGet(() -> new RunOutcome.Done("", finding.result(run.workflow(), run.step())));
  }

  private RunOutcome await(Workflow.Await await) {
    StepReader.Finding finding = read(await.reading());
    if (finding.failure().isPresent()) {
      return new RunOutcome.Failed(finding.failure().get(), await.redo());
    }
    if (finding.unmet().isEmpty()) {
      return new RunOutcome.Done("", finding.result(run.workflow(), run.step()));
    }
    String progress =
        finding.value().isMissingNode() ? "" : Template.message(await.progress(), finding.scope());
    return new RunOutcome.Waiting(progress.isEmpty() ? finding.unmet().get() : progress);
  }

  /** The first change is the very one that was just compared with the approved plan. */
  private RunOutcome journal(Workflow.Apply apply) {
    Caller caller = requester();
    RunPlanner planner = planner(caller);
    var step = new ApplyStep(services, routes, lease, run, caller);
    if (run.progress().begun()) {
      return step.journal(
          planner.preview(run.step(), routes.resolve(apply.request(), run.scope())),
          HubJson.object());
    }
    Verdict verdict = verdict();
    if (verdict.kind() != Verdict.Kind.PROCEED) {
      return new RunOutcome.Held(verdict);
    }
    RunPlanner.Planned planned = planner.plan();
    return changeOf(planned)
        .orElseGet(() ->
            step.journal(
                Objects.requireNonNullElseGet(
                    planned.previews().get(run.step().name()),
                    () ->
                        planner.preview(run.step(), routes.resolve(apply.request(), run.scope()))),
                planned.results()));
  }

  private Optional<RunOutcome> changeOf(RunPlanner.Planned planned) {
    if (planned.plan().digest().equals(run.plan().digest())) {
      return Optional.empty();
    }
    // A restart of the runtime must not cost the approvals.
    if (!planned.knowsAllPods()
        && run.plan().text().lines().noneMatch(PlanDigestText.UNKNOWN_PODS::equals)) {
      throw ApplyStep.withoutForecast();
    }
    return Optional.of(new RunOutcome.PlanChanged(planned.plan()));
  }

  private RunOutcome cancel() {
    boolean awaits =
        run.step().action() instanceof Workflow.Await
            || run.step().action() instanceof Workflow.AwaitEffect;
    return new RunOutcome.Cancelled(
        run.workflow().applyBefore(run.progress().index()).filter(_ -> awaits).stream()
            .map(apply -> new ChangeFollower(services, routes, run, apply.name()))
            .flatMap(change ->
                change.startedCalls().stream()
                    .map(name -> change.cancelCall(name, requester(), lease)))
            .toList());
  }

  private StepReader.Finding read(Workflow.Reading reading) {
    return new StepReader(routes).read(reading, run.values(), requester());
  }

  private Verdict verdict() {
    return supervisor.verdict(run.ticket(), run.progress().stage());
  }

  private RunPlanner planner(Caller caller) {
    return new RunPlanner(routes, run.workflow(), run.data().parameters(), caller);
  }

  /** Returns the requester's account as it is now, with the approval for the plan's projects. */
  private Caller requester() {
    String name = run.identity().requester();
    AccountDirectory.Account account =
        services
            .accounts()
            .byName(name)
            .orElseThrow(() ->
                ApiProblem.conflict(
                    "The run acts as %s, whose account is disabled or deleted. Enable it and retry, or request a new ticket."
                        .formatted(name)));
    if (!account.id().equals(run.identity().accountId())) {
      throw ApiProblem.conflict(
          "The account %s that requested the run was deleted, and another one has its name now. Request a new ticket."
              .formatted(name));
    }
    Set<String> projects =
        run.plan().changes().stream()
            .map(change -> change.cluster() + "/" + change.project())
            .collect(Collectors.toSet());
    return account.caller().running(new Caller.Approval(run.ticket(), projects));
  }
}
