package io.upm.hub.tickets;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.Caller;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.run.RunState;
import io.upm.hub.workflows.run.Runs;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Carries out what users do to an existing ticket. Each action is audited, also if it is refused.
 */
record TicketActions(FleetServices services, Runs runs, TicketHistory history) {
  private static final int MAX_COMMENT_LENGTH = 4000;
  private static final int MAX_COMMENTS = 200;

  /** More than the approvals that a rule can ask for, which may all arrive at once. */
  private static final int MAX_ATTEMPTS = 20;

  private static final Map<String, String> SUMMARIES =
      Map.of(
          "approve",
          "Approve",
          "reject",
          "Reject",
          "review",
          "Review",
          "comment",
          "Comment on",
          "cancel",
          "Cancel",
          "retry",
          "Retry");

  private record NewDecision(
      TicketStanding.Decision kind, Optional<String> digest, String comment) {
    static NewDecision read(ApiCall call) {
      RequestFields fields = call.fields("decision", "digest", "comment");
      String choice =
          fields
              .choice("decision", List.of("approve", "reject", "review"))
              .orElseThrow(() -> fields.missing("decision"));
      var decision =
          new NewDecision(
              TicketStanding.Decision.valueOf(choice.toUpperCase(Locale.ROOT)),
              fields.text("digest", MAX_COMMENT_LENGTH),
              ShortText.masked(fields.text("comment", MAX_COMMENT_LENGTH).orElse("")));
      if (decision.kind == TicketStanding.Decision.APPROVE && decision.digest.isEmpty()) {
        throw ApiProblem.invalid(
            "digest",
            "An approval needs the digest of the plan that you have read. It is the ticket's plan.digest.");
      }
      if (decision.kind == TicketStanding.Decision.REJECT && decision.comment.isEmpty()) {
        throw ApiProblem.invalid(
            "comment", "A rejection needs a comment that tells the requester why.");
      }
      return decision;
    }
  }

  void decide(ApiCall call, ViewedTicket viewed) {
    NewDecision decision = NewDecision.read(call);
    audited(
        call,
        viewed,
        decision.kind().name().toLowerCase(Locale.ROOT),
        "digest: %s\ncomment: %s"
            .formatted(
                decision.digest().orElse(viewed.ticket().scope().digest()), decision.comment()),
        () -> {
          ViewedTicket current = viewed;
          for (int attempt = 1; !tryToDecide(call.caller(), current, decision); attempt++) {
            if (attempt == MAX_ATTEMPTS) {
              throw ApiProblem.conflict(
                  "The ticket keeps changing, so your decision was not recorded. Try again.");
            }
            current = ViewedTicket.of(services, call.caller(), viewed.number());
          }
        });
    runs.wake(viewed.number());
  }

  /**
   * Rights can't be checked within a transaction. So the decision is stored only if the ticket
   * hasn't changed since the check.
   */
  private boolean tryToDecide(Caller caller, ViewedTicket viewed, NewDecision decision) {
    Ticket checked = viewed.ticket();
    viewed
        .whyNot(decision.kind())
        .ifPresent(refusal -> {
          throw refusal;
        });
    if (decision
        .digest()
        .filter(digest -> !digest.equalsIgnoreCase(checked.scope().digest()))
        .isPresent()) {
      throw ApiProblem.conflict(
          "The digest is not that of the current plan of ticket %d, so your decision was not recorded. Read the plan again, and send its digest."
              .formatted(checked.number()));
    }
    return services
        .database()
        .write(transaction -> {
          TicketTable.Stored locked = TicketTable.lock(transaction, checked.number());
          Ticket ticket = locked.ticket();
          if (!ticket.scope().equals(checked.scope())
              || !ticket.decisions().equals(checked.decisions())
              || ticket.waits() != checked.waits()) {
            return false;
          }
          Ticket decided =
              switch (decision.kind()) {
                case APPROVE -> ticket.approvedBy(viewed.viewer().user());
                case REJECT ->
                    ticket.rejected(
                        "%s has rejected it: %s"
                            .formatted(caller.name(), ShortText.cut(decision.comment(), 500)));
                case REVIEW -> ticket.reviewed();
              };
          TicketEvent.Type type =
              switch (decision.kind()) {
                case APPROVE -> TicketEvent.Type.APPROVED;
                case REJECT -> TicketEvent.Type.REJECTED;
                case REVIEW -> TicketEvent.Type.REVIEWED;
              };
          history.record(transaction, locked, decided, eventBy(caller, type, decision.comment()));
          return true;
        });
  }

  void comment(ApiCall call, ViewedTicket viewed) {
    RequestFields fields = call.fields("text");
    String text =
        ShortText.masked(
            fields.text("text", MAX_COMMENT_LENGTH).orElseThrow(() -> fields.missing("text")));
    audited(
        call,
        viewed,
        "comment",
        text,
        () ->
            services
                .database()
                .change(transaction -> {
                  history.append(
                      transaction,
                      viewed.number(),
                      eventBy(call.caller(), TicketEvent.Type.COMMENTED, text));
                  if (TicketTable.countComments(transaction, viewed.number()) > MAX_COMMENTS) {
                    throw ApiProblem.conflict(
                        "Ticket %d has %d comments, which is the limit."
                            .formatted(viewed.number(), MAX_COMMENTS));
                  }
                }));
  }

  void cancel(ApiCall call, ViewedTicket viewed) {
    audited(
        call,
        viewed,
        "cancel",
        "",
        () -> {
          requireControl(viewed, "cancel");
          services
              .database()
              .change(transaction -> {
                Ticket ticket = TicketTable.lock(transaction, viewed.number()).ticket();
                if (!ticket.status().state().hasEnded()) {
                  TicketTable.update(
                      transaction, ticket.cancelledBy(TicketEvent.Actor.of(call.caller())));
                }
              });
          runs.cancel(viewed.number(), call.caller());
        });
  }

  /** The ticket is changed first, so that the run can't go on with approvals that have lapsed. */
  void retry(ApiCall call, ViewedTicket viewed) {
    audited(
        call,
        viewed,
        "retry",
        "",
        () -> {
          requireControl(viewed, "retry");
          viewed
              .standing()
              .whyRequesterCannotAct()
              .ifPresent(reason -> {
                throw ApiProblem.conflict(reason);
              });
          services
              .database()
              .change(transaction -> {
                TicketTable.Stored locked = TicketTable.lock(transaction, viewed.number());
                if (locked.ticket().status().state() != RunState.FAILED) {
                  throw ApiProblem.conflict(
                      "Ticket %d has not failed, so it can't be retried."
                          .formatted(viewed.number()));
                }
                TicketEvent event = eventBy(call.caller(), TicketEvent.Type.RETRIED, "");
                history.record(
                    transaction,
                    locked,
                    locked.ticket().retriedBy(viewed.viewer().user(), event.time()),
                    event);
              });
          runs.retry(viewed.number(), call.caller());
        });
  }

  private static void requireControl(ViewedTicket viewed, String verb) {
    if (!viewed.mayControl()) {
      throw new ApiProblem(
          Reason.FORBIDDEN,
          "Only the requester, or an owner of all targets, can %s ticket %d."
              .formatted(verb, viewed.number()));
    }
  }

  private TicketEvent eventBy(Caller caller, TicketEvent.Type type, String text) {
    return TicketEvent.of(type, services.clock().instant(), TicketEvent.Actor.of(caller), text);
  }

  private void audited(
      ApiCall call, ViewedTicket viewed, String verb, String diff, Runnable action) {
    var _ =
        services
            .audit()
            .record(
                call.caller(),
                viewed.ticket().intent(verb, SUMMARIES.getOrDefault(verb, verb), diff),
                () -> {
                  action.run();
                  return true;
                });
    services.feed().publishStoreChange(TicketFeatures.TICKETS_KEY);
  }
}
