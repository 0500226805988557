package io.upm.hub.tickets;

import io.upm.hub.api.AccountDirectory.Account;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.workflows.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A requested change with its decisions. It is stored as JSON, so its components keep their names.
 * The methods return changed copies.
 *
 * @param number 0 in a preview
 */
record Ticket(long number, Request request, Scope scope, Decisions decisions, Status status) {
  /** How long a ticket waits. It spans two weekly maintenance windows. */
  static final Duration LIFETIME = Duration.ofDays(14);

  /** After this time since a run last started, a retry needs new approvals. */
  static final Duration RETRY_PERIOD = Duration.ofDays(7);

  /** An account. Its id tells it from an earlier or later account with the same name. */
  record User(String id, String name) {
    static User of(Account account) {
      return new User(account.id(), account.caller().name());
    }
  }

  /** What never changes. */
  record Request(
      String title,
      String workflow,
      User requester,
      String reason,
      boolean emergency,
      @Nullable Instant notBefore,
      Instant created) {}

  /**
   * What an approval is for.
   *
   * @param requirements those that matched when this plan or an earlier one was made
   */
  record Scope(
      String digest, int stage, List<ChangeFacts> changes, List<Requirement> requirements) {}

  /**
   * @param approvals of the current scope
   * @param retriedBy they have restarted the change, so they can no longer decide on it
   * @param rejection who has rejected it, and why
   */
  record Decisions(
      List<User> approvals,
      List<User> retriedBy,
      boolean awaitsReview,
      @Nullable String rejection) {
    private Decisions withApprovals(List<User> users) {
      return new Decisions(users, retriedBy, awaitsReview, rejection);
    }
  }

  /**
   * The state of the run.
   *
   * @param cancelledBy who has asked to cancel it
   */
  record Status(
      RunState state,
      String message,
      Instant updated,
      Instant expires,
      TicketEvent.@Nullable Actor cancelledBy) {}

  static Ticket draft(Request request, Scope scope) {
    Instant start = Objects.requireNonNullElse(request.notBefore(), request.created());
    return new Ticket(
        0,
        request,
        scope,
        new Decisions(List.of(), List.of(), request.emergency(), null),
        new Status(
            RunState.REQUESTED,
            "The run is about to check its approvals.",
            request.created(),
            start.plus(LIFETIME),
            null));
  }

  List<TicketTarget> targets() {
    return scope.changes().stream().map(ChangeFacts::target).distinct().toList();
  }

  /**
   * Returns the audit log's description of something that is done to this ticket.
   *
   * @param verb the end of the action, such as {@code comment}
   * @param phrase the start of the summary, such as {@code Comment on}
   */
  Intent intent(String verb, String phrase, String diff) {
    TicketTarget target = targets().getFirst();
    return new Intent(
        "ticket." + verb,
        target.cluster(),
        target.project(),
        "ticket-" + number,
        "%s ticket %d: %s".formatted(phrase, number, request.title()),
        diff);
  }

  /** Whether its run has neither ended nor is making changes. */
  boolean waits() {
    return !status.state().hasEnded() && status.state() != RunState.RUNNING;
  }

  boolean staysOpen() {
    return !status.state().hasEnded() || decisions.awaitsReview();
  }

  Ticket numbered(long next) {
    return new Ticket(next, request, scope, decisions, status);
  }

  Ticket approvedBy(User user) {
    return with(decisions.withApprovals(including(decisions.approvals(), user)));
  }

  Ticket rejected(String message) {
    return with(
        new Decisions(
            decisions.approvals(), decisions.retriedBy(), decisions.awaitsReview(), message));
  }

  Ticket reviewed() {
    return with(
        new Decisions(
            decisions.approvals(),
            decisions.retriedBy(),
            /* awaitsReview= */ false,
            decisions.rejection()));
  }

  /** An emergency change that runs again needs another review. */
  Ticket retriedBy(User user, Instant now) {
    boolean stale = !now.plus(LIFETIME).minus(RETRY_PERIOD).isBefore(status.expires());
    Ticket retried =
        with(
            new Decisions(
                stale ? List.of() : decisions.approvals(),
                including(decisions.retriedBy(), user),
                request.emergency(),
                decisions.rejection()));
    return stale ? retried.waitingFrom(now) : retried;
  }

  Ticket replanned(Scope next, Instant now) {
    var changed = new Ticket(number, request, next, decisions.withApprovals(List.of()), status);
    return next.stage() == scope.stage() ? changed : changed.waitingFrom(now);
  }

  Ticket withTitle(String title) {
    var renamed =
        new Request(
            title,
            request.workflow(),
            request.requester(),
            request.reason(),
            request.emergency(),
            request.notBefore(),
            request.created());
    return new Ticket(number, renamed, scope, decisions, status);
  }

  Ticket inState(RunState state, String message, Instant now) {
    Ticket changed = with(new Status(state, message, now, status.expires(), status.cancelledBy()));
    return state == RunState.RUNNING && status.state() != state
        ? changed.waitingFrom(now)
        : changed;
  }

  Ticket cancelledBy(TicketEvent.Actor actor) {
    return with(
        new Status(status.state(), status.message(), status.updated(), status.expires(), actor));
  }

  Ticket updatedAt(Instant now) {
    return with(
        new Status(status.state(), status.message(), now, status.expires(), status.cancelledBy()));
  }

  private Ticket waitingFrom(Instant now) {
    return with(
        new Status(
            status.state(), status.message(), now, now.plus(LIFETIME), status.cancelledBy()));
  }

  private Ticket with(Decisions next) {
    return new Ticket(number, request, scope, next, status);
  }

  private Ticket with(Status next) {
    return new Ticket(number, request, scope, decisions, next);
  }

  private static List<User> including(List<User> users, User user) {
    return Stream.concat(users.stream(), Stream.of(user)).distinct().toList();
  }
}
