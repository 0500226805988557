package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ChangePreview;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.hub.workflows.definition.StepRoutes;
import io.upm.hub.workflows.run.WriteJournal.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Carries out a step of the kind apply: it journals the writes, and then sends one at a time.
 *
 * <p>Before each write it reads the object, and then confirms its lease. The write has a
 * precondition from that reading. So a replica that loses its lease after the confirmation can only
 * send a write that its successor would send too, and only one of the two succeeds.
 *
 * @param caller the requester, with the ticket's approval
 */
record ApplyStep(
    FleetServices services, StepRoutes routes, RunLease lease, Run run, Caller caller) {
  /** A status update between the reading and the patch makes the patch fail with a conflict. */
  private static final int MAX_CONFLICTS = 5;

  /**
   * Checks a change against the approved plan, audits it, and returns its journal.
   *
   * @param checkResults those of the first checks, if they have just run again
   */
  RunOutcome journal(RunPlanner.Previewed previewed, ObjectNode checkResults) {
    requireApproved(run, previewed);
    PlannedChange change = previewed.change();
    var intent =
        new AuditTrail.Intent(
            change.action(),
            change.cluster().name(),
            change.project(),
            change.object(),
            previewed.shown().summary(),
            run.secrets().text(previewed.preview().diff()));
    // They are read before the audit entry is written, so that an outage leaves no entries.
    var entries = entriesOf(change, previewed);
    lease.confirm();
    long auditEntry = services.audit().begin(caller, intent);
    try {
      PlannedChange prepared = change.prepare();
      if (!prepared.equals(change)) {
        entries = entriesOf(prepared, previewed);
      }
    } catch (ApiProblem problem) {
      auditFailure(auditEntry, problem);
      throw problem;
    }
    return new RunOutcome.Journaled(
        new WriteJournal(
            WriteJournal.markerOf(run),
            services.clock().instant(),
            run.progress().attempt(),
            auditEntry,
            intent,
            change.takesTime(),
            change.goal(),
            entries,
            /* sent= */ 0),
        checkResults);
  }

  /**
   * @throws ApiProblem unless the approved plan has this change, with at least this risk
   */
  static void requireApproved(Run run, RunPlanner.Previewed previewed) {
    RunPlan.Change actual = previewed.shown();
    RunPlan.Change approved =
        run.plan().changes().stream()
            .filter(change -> change.step().equals(actual.step()))
            .findFirst()
            .orElseThrow(() -> notApproved("The plan doesn't have this step."));
    if (!targetOf(actual).equals(targetOf(approved))) {
      throw notApproved(
          "The plan has %s, but the step would make %s."
              .formatted(targetOf(approved), targetOf(actual)));
    }
    if (!previewed.change().isOnStandby()
        && run.plan().text().lines().anyMatch(PlanDigestText.ofStandby(actual.step())::equals)) {
      throw notApproved("%s is no longer a standby, or is taking over.".formatted(actual.object()));
    }
    if (actual.mayLoseData() && !approved.mayLoseData()) {
      throw notApproved("The step may lose data, which the plan doesn't say.");
    }
    if (actual.replacesPods() && !approved.replacesPods()) {
      throw previewed.forecast().complete()
          ? notApproved("The step replaces Pods, which the plan doesn't say.")
          : withoutForecast();
    }
    for (Map.Entry<String, String> object : previewed.uids().entrySet()) {
      String planned = run.progress().uids().getOrDefault(object.getKey(), object.getValue());
      if (approved.previewed() && !planned.equals(object.getValue())) {
        throw notApproved("%s was deleted and recreated.".formatted(object.getKey()));
      }
    }
  }

  static ApiProblem withoutForecast() {
    return new ApiProblem(
        ApiProblem.Reason.CLUSTER_UNAVAILABLE,
        "The runtime gives no plan, so the effect on Pods can't be checked. Check that it is running.");
  }

  private static ApiProblem notApproved(String difference) {
    return ApiProblem.conflict(
        "It differs from the approved plan, so it was not made. %s Request a new ticket."
            .formatted(difference));
  }

  private static String targetOf(RunPlan.Change change) {
    return "%s on %s"
        .formatted(
            change.action(),
            ResourcePath.qualifiedName(change.cluster(), change.project(), change.object()));
  }

  /** An object counts as it was in the dry run, so that a change since then is noticed. */
  private List<WriteJournal.Entry> entriesOf(PlannedChange change, RunPlanner.Previewed previewed) {
    var entries = new ArrayList<WriteJournal.Entry>();
    for (ClusterWrite planned : change.writes()) {
      ClusterWrite write = WriteJournal.named(planned, run, change.object(), entries.size());
      JsonNode before =
          write.verb() == ClusterWrite.Verb.CREATE
              ? HubJson.object()
              : previewed.preview().effects().stream()
                  .filter(effect -> effect.write().equals(planned) && !effect.before().isEmpty())
                  .map(ChangePreview.Effect::before)
                  .findFirst()
                  .orElseGet(() -> read(change.cluster(), write));
      entries.add(new WriteJournal.Entry(write, Seen.of(before)));
    }
    return entries;
  }

  /** Makes sure that the journal's next write has happened. */
  RunOutcome sendNext() {
    WriteJournal journal = Objects.requireNonNull(run.data().journal());
    if (!journal.hasUnsentWrites()) {
      return progressOf(journal);
    }
    String name = journal.intent().cluster();
    routes.requireCluster(name, caller);
    var cluster = new UserCluster(services.fleet().require(name), caller);
    JsonNode live = read(cluster, journal.next().write());
    for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
      WriteDecide.Choice choice =
          WriteDecide.decide(
              journal,
              Seen.of(live),
              run.progress().attempt(),
              run.isCancelling(),
              services.clock().instant());
      lease.confirm();
      if (!(choice instanceof WriteDecide.Send) || journal.attempt() != run.progress().attempt()) {
        return withoutSending(choice, journal, live);
      }
      try {
        return afterWrite(journal, journal.nextWrite(live).sendTo(cluster));
      } catch (ApiProblem problem) {
        if (RunTasks.isOutage(problem)) {
          throw problem;
        }
        JsonNode previous = live;
        live = read(cluster, journal.next().write());
        if (Seen.of(live).equals(Seen.of(previous))) {
          return refuse(journal, problem);
        }
      }
    }
    return new RunOutcome.Unavailable(
        "%s keeps changing, so the write doesn't get through."
            .formatted(journal.next().write().name()));
  }

  private RunOutcome withoutSending(
      WriteDecide.Choice choice, WriteJournal journal, JsonNode live) {
    return switch (choice) {
      case WriteDecide.Happened _ -> afterWrite(journal, live);
      case WriteDecide.Refuse refusal -> refuse(journal, ApiProblem.conflict(refusal.message()));
      case WriteDecide.Discard _ -> {
        services
            .audit()
            .complete(
                journal.auditEntry(),
                ApiProblem.conflict(
                    "Nothing was sent, because the run was cancelled or has to plan the change again."));
        yield new RunOutcome.Discarded();
      }
      // The entry of the previous attempt has its outcome, so the rest needs one of its own.
      case WriteDecide.Send _ ->
          new RunOutcome.Journaled(
              journal.renewed(
                  services.clock().instant(),
                  run.progress().attempt(),
                  services.audit().begin(caller, journal.intent())));
    };
  }

  private RunOutcome afterWrite(WriteJournal journal, JsonNode written) {
    if (journal.next().write().changesRights()) {
      services.feed().publishStoreChange("all");
    }
    return progressOf(journal.afterWrite(Seen.of(written)));
  }

  private RunOutcome progressOf(WriteJournal journal) {
    if (journal.hasUnsentWrites()) {
      return new RunOutcome.Journaled(journal);
    }
    if (journal.takesTime()) {
      services
          .database()
          .change(
              FollowedChanges.of(services)
                  .insertion(journal.auditEntry(), caller.name(), journal.result()));
      services.audit().report(journal.auditEntry(), AuditTrail.Outcome.RUNNING);
    } else {
      services.audit().complete(journal.auditEntry(), null);
    }
    return new RunOutcome.Done(journal.intent().summary(), journal.result());
  }

  private RunOutcome refuse(WriteJournal journal, ApiProblem problem) {
    auditFailure(journal.auditEntry(), problem);
    return new RunOutcome.Refused(RunTasks.explain(run, problem));
  }

  private void auditFailure(long entry, ApiProblem problem) {
    services
        .audit()
        .complete(entry, new ApiProblem(problem.reason(), run.secrets().message(problem.detail())));
  }

  private static JsonNode read(UserCluster cluster, ClusterWrite write) {
    return cluster.findJson(write.objectPath()).orElseGet(HubJson::object);
  }
}
