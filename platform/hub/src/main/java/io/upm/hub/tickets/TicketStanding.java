package io.upm.hub.tickets;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.fleet.MessageLiterals;
import io.upm.hub.workflows.run.RunSupervisor.Verdict;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may decide on a ticket, and whether it may run. The API, the console's flags and the
 * runs all ask this record, which does no I/O.
 *
 * <p>An approval never counts unless its account is not the requester's, was usable by its holder
 * before the request, and qualifies now.
 *
 * @param requirements the ticket's own, and those that match now
 * @param approvers the enabled accounts that have the names in the ticket's approvals
 * @param requesterIsEnabled whether the requester's own account exists and is enabled
 */
record TicketStanding(
    Ticket ticket,
    List<Requirement> requirements,
    List<DecidingUser> approvers,
    boolean requesterIsEnabled,
    Instant now) {
  /** What a user can decide. */
  enum Decision {
    APPROVE,
    REJECT,
    REVIEW
  }

  /** Returns the names of those whose approvals count. One approval can count for several rules. */
  List<String> approvedBy(Requirement requirement) {
    return approvers.stream()
        .filter(approver -> ticket.decisions().approvals().contains(approver.user()))
        .filter(approver -> requirement.approvals() > 0 && qualifies(approver, requirement))
        .map(approver -> approver.user().name())
        .distinct()
        .toList();
  }

  int missingApprovals(Requirement requirement) {
    return Math.max(0, requirement.approvals() - approvedBy(requirement).size());
  }

  List<Requirement> unmet() {
    return requirements.stream().filter(one -> missingApprovals(one) > 0).toList();
  }

  Optional<Requirement> forbiddingEmergency() {
    return requirements.stream().filter(one -> !one.allowEmergency()).findFirst();
  }

  boolean runsAsEmergency() {
    return ticket.request().emergency() && forbiddingEmergency().isEmpty();
  }

  boolean awaitsApproval() {
    return ticket.waits()
        && ticket.decisions().rejection() == null
        && now.isBefore(ticket.status().expires())
        && !runsAsEmergency()
        && !unmet().isEmpty();
  }

  /** Returns the decision that the ticket is waiting for. */
  Optional<Decision> awaited() {
    if (awaitsApproval()) {
      return Optional.of(Decision.APPROVE);
    }
    return ticket.decisions().awaitsReview() ? Optional.of(Decision.REVIEW) : Optional.empty();
  }

  /** Returns when the run can start once it is approved; nothing if the ticket expires before. */
  Optional<Instant> nextStart() {
    Instant notBefore = Objects.requireNonNullElse(ticket.request().notBefore(), now);
    return TimeWindow.nextOpenTogether(
        windows(), notBefore.isAfter(now) ? notBefore : now, ticket.status().expires());
  }

  List<TimeWindow> windows() {
    return requirements.stream()
        .flatMap(one -> Stream.ofNullable(one.window()))
        .distinct()
        .toList();
  }

  String describeDisjointWindows() {
    return "The maintenance windows (%s) are not open together before the ticket expires at %s. Ask an administrator to change the rules, and request the change again."
        .formatted(describeWindows(), toSeconds(ticket.status().expires()));
  }

  private String describeWindows() {
    return windows().stream().map(TimeWindow::describe).collect(Collectors.joining("; "));
  }

  Verdict verdict() {
    Instant expires = ticket.status().expires();
    String rejection = ticket.decisions().rejection();
    if (rejection != null) {
      return new Verdict(Verdict.Kind.REJECTED, rejection, null);
    }
    if (runsAsEmergency()) {
      return new Verdict(
          Verdict.Kind.PROCEED, "This emergency change is reviewed afterwards.", null);
    }
    if (!now.isBefore(expires)) {
      return new Verdict(
          Verdict.Kind.EXPIRED,
          "The ticket expired at %s while it was waiting. Request the change again."
              .formatted(toSeconds(expires)),
          null);
    }
    if (!unmet().isEmpty()) {
      return new Verdict(
          Verdict.Kind.AWAIT_APPROVAL, "The ticket needs %s.".formatted(describeUnmet()), expires);
    }
    return nextStart()
        .map(this::verdictForStart)
        .orElseGet(
            () -> new Verdict(Verdict.Kind.AWAIT_WINDOW, describeDisjointWindows(), expires));
  }

  /** Returns why the run would fail, because it acts as the requester. */
  Optional<String> whyRequesterCannotAct() {
    return Optional.of(
            "The run acts as %s, whose account is disabled or deleted. Request the change again, or enable that account if it is disabled. A new account of that name doesn't count."
                .formatted(ticket.request().requester().name()))
        .filter(_ -> !requesterIsEnabled);
  }

  private Verdict verdictForStart(Instant start) {
    if (start.isAfter(now)) {
      String why =
          windows().isEmpty()
              ? "as requested"
              : "in the maintenance window (%s)".formatted(describeWindows());
      return new Verdict(
          Verdict.Kind.AWAIT_WINDOW,
          "The run starts at %s, %s.".formatted(toSeconds(start), why),
          start);
    }
    List<String> names =
        requirements.stream().flatMap(one -> approvedBy(one).stream()).distinct().toList();
    return new Verdict(
        Verdict.Kind.PROCEED,
        names.isEmpty()
            ? "No rule asks for an approval."
            : "It was approved by %s.".formatted(String.join(", ", names)),
        null);
  }

  private String describeUnmet() {
    return unmet().stream()
        .map(one ->
            "%s by %s (rule %s)"
                .formatted(
                    missingApprovals(one) == 1
                        ? "1 approval"
                        : missingApprovals(one) + " approvals, each",
                    one.describeApprover(),
                    one.rule()))
        .collect(Collectors.joining(", and "));
  }

  /** Returns the refusal of a decision; nothing if the user may make it now. */
  Optional<ApiProblem> whyNot(Decision decision, DecidingUser decider) {
    Optional<String> barred = whyBarred(decider);
    if (barred.isPresent()) {
      return barred.map(TicketStanding::forbidden);
    }
    if (decision == Decision.REVIEW ? !ticket.decisions().awaitsReview() : !awaitsApproval()) {
      return Optional.of(
          ApiProblem.conflict(
              "Ticket %d awaits no %s. %s"
                  .formatted(
                      ticket.number(),
                      decision == Decision.REVIEW ? "review" : "approval",
                      MessageLiterals.mask(ticket.status().message()))));
    }
    if (decision == Decision.APPROVE && !requesterIsEnabled) {
      return whyRequesterCannotAct().map(ApiProblem::conflict);
    }
    if (decision == Decision.APPROVE && ticket.decisions().approvals().contains(decider.user())) {
      return Optional.of(
          ApiProblem.conflict(
              "You have already approved this plan. The ticket still needs %s."
                  .formatted(describeUnmet())));
    }
    List<Requirement> candidates = decision == Decision.APPROVE ? unmet() : approverRoles();
    return candidates.stream().anyMatch(one -> qualifies(decider, one))
        ? Optional.empty()
        : Optional.of(forbidden(describeMissingRole(decider, candidates)));
  }

  /** Whether the user's approval, or review, could count for a requirement and is not given yet. */
  boolean couldStillDecide(DecidingUser decider, Requirement requirement) {
    return whyBarred(decider).isEmpty()
        && qualifies(decider, requirement)
        && !ticket.decisions().approvals().contains(decider.user());
  }

  /**
   * Returns the requirements whose approvers may reject or review. The owners do if none asks for
   * any.
   */
  List<Requirement> approverRoles() {
    List<Requirement> asking = requirements.stream().filter(one -> one.approvals() > 0).toList();
    return asking.isEmpty()
        ? List.of(new Requirement("review", 1, null, null, /* allowEmergency= */ true))
        : asking;
  }

  private Optional<String> whyBarred(DecidingUser decider) {
    return whyNotIndependent(decider)
        .or(() ->
            ticket.decisions().retriedBy().contains(decider.user())
                ? Optional.of("You have retried this change, so another user must decide on it.")
                : Optional.empty());
  }

  private Optional<String> whyNotIndependent(DecidingUser decider) {
    Ticket.User requester = ticket.request().requester();
    if (requester.id().equals(decider.user().id())) {
      return Optional.of("You have requested this change, so another user must decide on it.");
    }
    if (requester.name().equalsIgnoreCase(decider.user().name())) {
      return Optional.of(
          "An earlier account with your name has requested this change, so another user must decide on it.");
    }
    if (decider.account().provisioned().isAfter(ticket.request().created())) {
      return Optional.of(
          "An administrator created your account or set its password after this change was requested, so you can't decide on it. You can decide on later requests.");
    }
    return decider.seesTargets()
        ? Optional.empty()
        : Optional.of("You may not view all targets of this change, so you can't decide on it.");
  }

  private boolean qualifies(DecidingUser decider, Requirement requirement) {
    String group = requirement.group();
    return whyNotIndependent(decider).isEmpty()
        && (group == null
            ? decider.ownsTargets()
            : decider.account().caller().groups().contains(group) && !joinedLater(decider, group));
  }

  /** A review allows nothing, and unlike an approval it can't be requested again. */
  private boolean joinedLater(DecidingUser decider, @Nullable String group) {
    return group != null
        && !runsAsEmergency()
        && decider
            .account()
            .joined()
            .getOrDefault(group, Instant.EPOCH)
            .isAfter(ticket.request().created());
  }

  private String describeMissingRole(DecidingUser decider, List<Requirement> candidates) {
    return candidates.stream()
        .filter(one -> joinedLater(decider, one.group()))
        .findFirst()
        .map(one ->
            "You were added to group %s after this change was requested, so you can't decide on it. You can decide on later requests."
                .formatted(one.group()))
        .orElseGet(() ->
            "Only %s can decide on this change."
                .formatted(
                    candidates.stream()
                        .map(Requirement::describeApprover)
                        .distinct()
                        .collect(Collectors.joining(" or "))));
  }

  private static ApiProblem forbidden(String detail) {
    return new ApiProblem(Reason.FORBIDDEN, detail);
  }

  private static Instant toSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
