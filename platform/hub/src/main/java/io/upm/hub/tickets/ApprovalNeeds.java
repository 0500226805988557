package io.upm.hub.tickets;

import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.AccountDirectory.Account;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a change needs before it runs, as the API shows it.
 *
 * @param nextWindow null while all windows are open
 */
record ApprovalNeeds(
    List<Item> requirements,
    boolean emergencyAllowed,
    @Nullable Instant nextWindow,
    List<String> warnings) {
  /** The schema {@code ApprovalRequirement}. */
  record Item(
      String rule,
      int approvals,
      @Nullable String group,
      List<String> approvedBy,
      @Nullable TimeWindow window) {}

  /** Returns nothing if the ticket needs nothing. */
  static Optional<ApprovalNeeds> of(
      TicketStanding standing, TicketAccess access, AccountDirectory accounts) {
    Ticket ticket = standing.ticket();
    if (standing.requirements().isEmpty() && !ticket.request().emergency()) {
      return Optional.empty();
    }
    boolean awaitsWindow =
        ticket.waits() && !standing.runsAsEmergency() && !standing.windows().isEmpty();
    var warnings = new ArrayList<String>();
    if (awaitsWindow && standing.nextStart().isEmpty()) {
      warnings.add(standing.describeDisjointWindows());
    }
    if (standing.awaited().isPresent() && access.unreachableClusterOf(ticket).isEmpty()) {
      warnings.addAll(missingDeciders(standing, access, accounts.all()));
    }
    return Optional.of(
        new ApprovalNeeds(
            standing.requirements().stream()
                .map(one ->
                    new Item(
                        one.rule(),
                        one.approvals(),
                        one.group(),
                        approvedBy(standing, one),
                        one.window()))
                .toList(),
            standing.forbiddingEmergency().isEmpty(),
            standing
                .nextStart()
                .filter(start -> awaitsWindow && start.isAfter(standing.now()))
                .orElse(null),
            warnings));
  }

  /** Once a run has started, later changes to its approvers' accounts don't rewrite its record. */
  private static List<String> approvedBy(TicketStanding standing, Requirement requirement) {
    List<String> counting = standing.approvedBy(requirement);
    return standing.ticket().waits() || counting.size() >= requirement.approvals()
        ? counting
        : standing.ticket().decisions().approvals().stream().map(Ticket.User::name).toList();
  }

  private static List<String> missingDeciders(
      TicketStanding standing, TicketAccess access, List<Account> accounts) {
    if (!standing.awaitsApproval()) {
      return standing.approverRoles().stream()
              .anyMatch(one -> countCandidates(standing, access, accounts, one, 1) > 0)
          ? List.of()
          : List.of(
              "No other user can review this emergency change, so its ticket stays open. "
                  + remedy(standing.approverRoles().getFirst())
                  + " Only accounts that are older than the request count.");
    }
    var warnings = new ArrayList<String>();
    for (Requirement requirement : standing.unmet()) {
      int missing = standing.missingApprovals(requirement);
      long found = countCandidates(standing, access, accounts, requirement, missing);
      if (found < missing) {
        warnings.add(
            "Rule %s needs %d more %s, but %s can give one. %s %s"
                .formatted(
                    requirement.rule(),
                    missing,
                    missing == 1 ? "approval" : "approvals",
                    found == 0
                        ? "no other user"
                        : "only %d other %s".formatted(found, found == 1 ? "user" : "users"),
                    remedy(requirement),
                    standing.ticket().number() == 0
                        ? "Do that before you request the change."
                        : "If that takes a new account or group member, cancel this ticket and request the change again."));
      }
    }
    return warnings;
  }

  /** The group is checked first, because the other rights cost requests to the cluster. */
  private static long countCandidates(
      TicketStanding standing,
      TicketAccess access,
      List<Account> accounts,
      Requirement requirement,
      int limit) {
    return accounts.stream()
        .filter(account ->
            requirement.group() == null || account.caller().groups().contains(requirement.group()))
        .filter(account ->
            standing.couldStillDecide(access.deciderFor(standing.ticket(), account), requirement))
        .limit(limit)
        .count();
  }

  private static String remedy(Requirement requirement) {
    return requirement.group() == null
        ? "An administrator can grant another user the role owner in all targets."
        : "An administrator can add users to group %s, and grant them the role viewer in all targets."
            .formatted(requirement.group());
  }
}
