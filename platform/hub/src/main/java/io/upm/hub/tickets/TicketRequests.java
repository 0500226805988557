package io.upm.hub.tickets;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.ChangeApprovals;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ChangeRequest;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.workflows.definition.WorkflowCatalog;
import io.upm.hub.workflows.run.RunPlan;
import io.upm.hub.workflows.run.RunRequest;
import io.upm.hub.workflows.run.Runs;
import io.upm.operations.plan.Risk;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Creates tickets: for a workflow that a user requests, and for a change that needs approval. */
record TicketRequests(FleetServices services, Runs runs, TicketHistory history)
    implements ChangeApprovals {
  private static final int MAX_TITLE_LENGTH = 200;
  private static final int MAX_REASON_LENGTH = 2000;
  private static final int MAX_OPEN_PER_USER = 200;
  private static final Duration MAX_DELAY = Duration.ofDays(90);

  /** What the user says about a request. */
  private record Details(
      Optional<String> title, String reason, boolean emergency, Optional<Instant> notBefore) {
    static Details read(RequestFields fields) {
      return new Details(
          fields.text("title", MAX_TITLE_LENGTH),
          fields.text("reason", MAX_REASON_LENGTH).orElse(""),
          fields.flag("emergency").orElse(false),
          fields.time("notBefore"));
    }

    static Details ofQuery(ApiCall call) {
      return read(
          RequestFields.of(
              HubJson.object()
                  .put("reason", call.query("reason").orElse(""))
                  .put("emergency", call.flag("emergency")),
              ""));
    }
  }

  /** The schema {@code TicketPreview}. */
  record Preview(RunPlan plan, @Nullable ApprovalNeeds approval) {}

  Preview preview(ApiCall call) {
    RunRequest request = readRequest(call);
    Details details = Details.read(fieldsOf(call));
    RunPlan plan = runs.plan(request);
    TicketAccess access = TicketAccess.forTicket(services);
    TicketStanding standing = access.standingOf(draft(access, request, plan, details));
    return new Preview(plan, ApprovalNeeds.of(standing, access, services.accounts()).orElse(null));
  }

  /** Returns the new ticket's number. */
  long create(ApiCall call) {
    return start(
        readRequest(call),
        Details.read(fieldsOf(call)),
        call.query("confirm"),
        call.query("reviewed"));
  }

  @Override
  public Optional<Diversion> divert(ChangeRequest request, PlannedChange change) {
    RunRequest run = RunRequest.ofChange(request, change.cluster().caller());
    TicketAccess access = TicketAccess.forTicket(services);
    Instant now = services.clock().instant();
    var target = new TicketTarget(change.cluster().name(), change.project(), change.object());
    List<ChangeFacts> mildest =
        List.of(
            new ChangeFacts(
                change.action(), target, change.mayLoseData(), /* replacesPods= */ false));
    List<ChangeFacts> worst =
        List.of(
            new ChangeFacts(
                change.action(),
                target,
                change.mayLoseData(),
                /* replacesPods= */ true,
                List.of(Risk.Kind.values()),
                ImpliedActions.atMost(change.action())));
    // Only the whole plan shows the risks and the changed fields, so it is made only if they
    // matter.
    List<ChangeFacts> changes =
        access.requirementsOf(mildest, now).equals(access.requirementsOf(worst, now))
            ? mildest
            : ChangeFacts.of(runs.plan(run));
    List<Requirement> requirements = access.requirementsOf(changes, now);
    if (requirements.isEmpty()) {
      return Optional.empty();
    }
    var draft =
        Ticket.draft(
            new Ticket.Request(
                change.summary(),
                run.workflow(),
                Ticket.User.of(access.accountOf(run.requester())),
                "",
                /* emergency= */ false,
                null,
                now),
            new Ticket.Scope("", 0, changes, requirements));
    return Optional.of(
        new Diversion() {
          @Override
          public JsonNode needs() {
            return HubJson.MAPPER.valueToTree(
                ApprovalNeeds.of(access.standingOf(draft), access, services.accounts())
                    .orElseThrow());
          }

          @Override
          public long createTicket(ApiCall call) {
            return start(
                run,
                Details.ofQuery(call),
                call.query("confirm"),
                /* reviewedDigest= */ Optional.empty());
          }
        });
  }

  private static RequestFields fieldsOf(ApiCall call) {
    for (String name : List.of("reason", "emergency")) {
      if (call.queryParameters().containsKey(name)) {
        throw ApiProblem.invalid(name, "Send it as a field of the body, and not in the query.");
      }
    }
    return call.fields("workflow", "parameters", "title", "reason", "emergency", "notBefore");
  }

  private static RunRequest readRequest(ApiCall call) {
    RequestFields fields = fieldsOf(call);
    String workflow = fields.requiredText("workflow").toLowerCase(Locale.ROOT);
    if (workflow.equals(WorkflowCatalog.CHANGE)) {
      throw ApiProblem.invalid(
          "workflow",
          "Only the hub requests %s. Send the change to its own route, which creates a ticket if it needs one."
              .formatted(workflow));
    }
    return new RunRequest(workflow, fields.object("parameters").tree(), call.caller());
  }

  private Ticket draft(TicketAccess access, RunRequest request, RunPlan plan, Details details) {
    Instant now = services.clock().instant();
    Optional<Instant> notBefore = details.notBefore().filter(now::isBefore);
    if (notBefore.filter(now.plus(MAX_DELAY)::isBefore).isPresent()) {
      throw ApiProblem.notAllowed(
          "notBefore",
          notBefore.orElseThrow().toString(),
          "a time within the next %d days".formatted(MAX_DELAY.toDays()));
    }
    if (notBefore.isPresent() && details.emergency()) {
      throw ApiProblem.invalid(
          "notBefore", "An emergency change runs at once. Omit notBefore or emergency.");
    }
    List<ChangeFacts> changes = ChangeFacts.of(plan);

    return Ticket.draft(
        new Ticket.Request(
            titleOf(details.title().orElse(plan.summary())),
            request.workflow(),
            Ticket.User.of(access.accountOf(request.requester())),
            ShortText.masked(details.reason()),
            details.emergency(),
            notBefore.orElse(null),
            now),
        new Ticket.Scope(plan.digest(), 0, changes, access.requirementsOf(changes, now)));
  }

  static String titleOf(String text) {
    return ShortText.cut(ShortText.oneLine(ShortText.masked(text)), MAX_TITLE_LENGTH);
  }

  private long start(
      RunRequest request,
      Details details,
      Optional<String> confirmed,
      Optional<String> reviewedDigest) {
    if (details.emergency() && details.reason().isEmpty()) {
      throw ApiProblem.invalid(
          "reason", "An emergency change needs a reason, which its reviewer will read.");
    }
    RunPlan plan = planAuditingDenial(request);
    if (reviewedDigest.filter(digest -> !digest.equals(plan.digest())).isPresent()) {
      throw new ApiProblem(
          Reason.STALE,
          "The workflow or one of its objects has changed since the preview, so no ticket was created. Read the new plan.");
    }
    Optional.ofNullable(plan.confirmation())
        .ifPresent(expected -> ChangeExecutor.requireConfirmation(expected, confirmed));
    TicketAccess access = TicketAccess.forTicket(services);
    Ticket draft = draft(access, request, plan, details);
    TicketStanding standing = access.standingOf(draft);
    long number =
        services
            .audit()
            .record(
                request.requester(),
                intentOf(draft, plan),
                () -> {
                  requireStartable(standing);
                  return runs.start(
                      request,
                      plan,
                      transaction -> insert(transaction, draft, plan, request.requester()));
                });
    services.feed().publishStoreChange(TicketFeatures.TICKETS_KEY);
    return number;
  }

  private RunPlan planAuditingDenial(RunRequest request) {
    try {
      return runs.plan(request);
    } catch (ApiProblem problem) {
      if (problem.reason() != Reason.FORBIDDEN) {
        throw problem;
      }
      return services
          .audit()
          .record(
              request.requester(),
              Intent.inHub(
                  "ticket.create",
                  request.workflow(),
                  "Request a run of workflow %s.".formatted(request.workflow()),
                  ""),
              () -> {
                throw problem;
              });
    }
  }

  private void requireStartable(TicketStanding standing) {
    Ticket.Request request = standing.ticket().request();
    if (request.emergency()) {
      standing
          .forbiddingEmergency()
          .ifPresent(requirement -> {
            throw new ApiProblem(
                Reason.FORBIDDEN,
                "Rule %s allows no emergency for this change. Request it without emergency."
                    .formatted(requirement.rule()));
          });
    } else if (standing.nextStart().isEmpty()) {
      throw ApiProblem.conflict(standing.describeDisjointWindows());
    } else if (services
            .database()
            .read(handle -> TicketTable.countOpenOf(handle, request.requester()))
        >= MAX_OPEN_PER_USER) {
      throw ApiProblem.conflict(
          "You have %d open tickets, which is the limit. Cancel one, or wait until one has ended."
              .formatted(MAX_OPEN_PER_USER));
    }
  }

  private long insert(Handle transaction, Ticket draft, RunPlan plan, Caller requester) {
    long number = TicketTable.insert(transaction, draft, plan);
    Ticket.Request request = draft.request();
    var actor = TicketEvent.Actor.of(requester);
    history.append(
        transaction,
        number,
        TicketEvent.of(TicketEvent.Type.REQUESTED, request.created(), actor, request.reason()));
    if (request.emergency()) {
      history.append(
          transaction,
          number,
          TicketEvent.of(TicketEvent.Type.EMERGENCY, request.created(), actor, request.reason()));
    }
    return number;
  }

  private static Intent intentOf(Ticket draft, RunPlan plan) {
    Ticket.Request request = draft.request();
    TicketTarget target = draft.targets().getFirst();
    return new Intent(
        request.emergency() ? "ticket.emergency" : "ticket.create",
        target.cluster(),
        target.project(),
        target.object(),
        (request.emergency() ? "Request an emergency change: " : "Request a change: ")
            + request.title(),
        "reason: %s\ndigest: %s\n%s".formatted(request.reason(), plan.digest(), plan.text()));
  }
}
