package io.upm.hub.tickets;

import io.upm.hub.api.Caller;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.run.RunPlan;
import io.upm.hub.workflows.run.RunState;
import io.upm.hub.workflows.run.RunSupervisor;
import io.upm.hub.workflows.run.RunSupervisor.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Tells a run whether its ticket lets it go on, and records the run's progress in the ticket. */
record TicketSupervisor(FleetServices services, TicketHistory history) implements RunSupervisor {
  private static final Duration RECHECK_OF_OUTAGE = Duration.ofSeconds(5);

  @Override
  public Verdict verdict(long number, int stage) {
    Ticket ticket = read(number);
    TicketAccess access = TicketAccess.forTicket(services);
    // Labels are read after this check, so they are not those from before an outage.
    Optional<String> outage = access.unreachableClusterOf(ticket);
    TicketStanding standing = access.standingOf(ticket);
    Verdict verdict = standing.verdict();
    if (verdict.kind() == Verdict.Kind.REJECTED || verdict.kind() == Verdict.Kind.EXPIRED) {
      return verdict;
    }
    Instant soon = standing.now().plus(RECHECK_OF_OUTAGE);
    if (stage != ticket.scope().stage()) {
      return new Verdict(
          Verdict.Kind.AWAIT_APPROVAL, "This step needs decisions of its own.", soon);
    }
    return outage
        .or(() -> access.unreachableClusterOf(ticket))
        .map(cluster ->
            new Verdict(
                verdict.kind() == Verdict.Kind.AWAIT_APPROVAL
                    ? verdict.kind()
                    : Verdict.Kind.AWAIT_WINDOW,
                "Cluster %s is unreachable, so the approvals can't be checked. The ticket waits for it until it expires, or until you cancel it."
                    .formatted(cluster),
                soon))
        .orElse(verdict);
  }

  @Override
  public void planChanged(Handle transaction, long number, int stage, RunPlan plan) {
    TicketTable.Stored locked = TicketTable.lock(transaction, number);
    Ticket.Scope before = locked.ticket().scope();
    boolean samePlan = before.digest().equals(plan.digest());
    if (samePlan && before.stage() == stage) {
      return;
    }
    Instant now = services.clock().instant();
    RunPlan previous = samePlan ? plan : TicketTable.planOf(transaction, number).plan();
    Optional<String> hazard = new PlanDifference(previous, plan).hazard();
    List<ChangeFacts> changes = ChangeFacts.of(plan);
    List<Requirement> matching =
        Requirement.of(
            RuleTable.all(transaction),
            changes,
            TicketAccess.forTicket(services)::labelsOf,
            locked.ticket().request().created());
    List<Requirement> requirements = Requirement.union(before.requirements(), matching);
    if (hazard.isPresent() && requirements.stream().allMatch(one -> one.approvals() == 0)) {
      requirements = Requirement.union(requirements, List.of(Requirement.OVERTAKEN));
    }
    Ticket ticket =
        locked
            .ticket()
            .replanned(new Ticket.Scope(plan.digest(), stage, changes, requirements), now);
    if (!samePlan) {
      // A title that the requester has written stays.
      if (ticket.request().title().equals(TicketRequests.titleOf(previous.summary()))) {
        ticket = ticket.withTitle(TicketRequests.titleOf(plan.summary()));
      }
      TicketTable.replacePlan(
          transaction,
          ticket,
          new TicketTable.StoredPlan(plan, PlanDifference.diff(previous.text(), plan.text())));
    }
    String text =
        samePlan
            ? "The run has reached a further approval step. Earlier approvals don't count for it."
            : "The plan has changed, so earlier approvals no longer count.";
    if (hazard.isPresent()) {
      text +=
          " %s, so it needs an approval. Or cancel it, and request the change again."
              .formatted(hazard.get());
    }
    history.record(
        transaction,
        locked,
        ticket,
        TicketEvent.of(TicketEvent.Type.PLAN_CHANGED, now, null, text));
  }

  @Override
  public void stateChanged(Handle transaction, long number, RunState state, String message) {
    TicketTable.Stored locked = TicketTable.lock(transaction, number);
    Instant now = services.clock().instant();
    Ticket.Status before = locked.ticket().status();
    Ticket ticket = locked.ticket().inState(state, message, now);
    eventOf(state)
        .filter(_ -> state != before.state())
        .map(type ->
            TicketEvent.of(
                type, now, state == RunState.CANCELLED ? before.cancelledBy() : null, message))
        .ifPresentOrElse(
            event -> history.record(transaction, locked, ticket, event),
            () -> TicketTable.update(transaction, ticket));
    if (state != before.state() && (state == RunState.FAILED || state == RunState.EXPIRED)) {
      // A change has its own entry only once it starts.
      services
          .audit()
          .recordFailure(
              transaction,
              new Caller(ticket.request().requester().name(), List.of(), "", "")
                  .running(new Caller.Approval(number, Set.of())),
              ticket.intent("run", "Run", /* diff= */ ""),
              message);
    }
  }

  /** The decision has already recorded a rejection. */
  private static Optional<TicketEvent.Type> eventOf(RunState state) {
    return switch (state) {
      case REQUESTED, AWAITING_APPROVAL, AWAITING_WINDOW, REJECTED -> Optional.empty();
      case RUNNING -> Optional.of(TicketEvent.Type.RUNNING);
      case DONE -> Optional.of(TicketEvent.Type.DONE);
      case FAILED -> Optional.of(TicketEvent.Type.FAILED);
      case CANCELLED -> Optional.of(TicketEvent.Type.CANCELLED);
      case EXPIRED -> Optional.of(TicketEvent.Type.EXPIRED);
    };
  }

  @Override
  public void notify(Handle transaction, long number, String message) {
    history.append(
        transaction,
        number,
        TicketEvent.of(TicketEvent.Type.NOTIFIED, services.clock().instant(), null, message));
  }

  @Override
  public boolean isEmergency(long number) {
    return TicketAccess.forTicket(services).standingOf(read(number)).runsAsEmergency();
  }

  private Ticket read(long number) {
    return services
        .database()
        .read(handle -> TicketTable.find(handle, number))
        .orElseThrow()
        .ticket();
  }
}
