package io.upm.hub.tickets;

import io.upm.hub.api.AccountDirectory.Account;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.Caller;
import io.upm.hub.fleet.FleetServices;
import java.util.Optional;

/** A ticket as one user, who may see it, has read it. */
record ViewedTicket(TicketTable.Stored stored, DecidingUser viewer, TicketAccess access) {
  /** Reads the ticket in a request's path. */
  static ViewedTicket of(FleetServices services, ApiCall call) {
    String text = call.path("ticket").strip().replaceFirst("^#", "");
    if (!text.matches("\\d{1,18}")) {
      throw ApiProblem.notFound("Ticket", text);
    }
    return of(services, call.caller(), Long.parseLong(text));
  }

  /**
   * @throws ApiProblem with the reason {@code NOT_FOUND} also if the caller may not see the ticket
   */
  static ViewedTicket of(FleetServices services, Caller caller, long number) {
    TicketAccess access = TicketAccess.forTicket(services);
    Account account = access.accountOf(caller);
    return services
        .database()
        .read(handle -> TicketTable.find(handle, number))
        .map(
            stored -> new ViewedTicket(stored, access.deciderFor(stored.ticket(), account), access))
        .filter(viewed -> viewed.isOwn() || viewed.viewer().seesTargets())
        .orElseThrow(() -> ApiProblem.notFound("Ticket", String.valueOf(number)));
  }

  Ticket ticket() {
    return stored.ticket();
  }

  long number() {
    return ticket().number();
  }

  TicketStanding standing() {
    return access.standingOf(ticket());
  }

  /**
   * Returns why the user can't make a decision. A role that can't be checked isn't reported as
   * missing, because a client takes that for final.
   */
  Optional<ApiProblem> whyNot(TicketStanding.Decision decision) {
    return standing()
        .whyNot(decision, viewer)
        .map(refusal ->
            access
                .unreachableClusterOf(ticket())
                .filter(_ -> refusal.reason() == ApiProblem.Reason.FORBIDDEN && !mayControl())
                .map(cluster ->
                    new ApiProblem(
                        ApiProblem.Reason.CLUSTER_UNAVAILABLE,
                        "Cluster %s is unreachable, so your rights there can't be checked. Decide when it is back."
                            .formatted(cluster)))
                .orElse(refusal));
  }

  boolean maySeeData() {
    return access.maySeeData(viewer.account().caller(), ticket());
  }

  String visibleMessage(String message) {
    return access.visibleMessage(viewer.account().caller(), ticket(), message);
  }

  /** Whether the user may cancel and retry its run. */
  boolean mayControl() {
    return isOwn() || viewer.ownsTargets();
  }

  private boolean isOwn() {
    return ticket().request().requester().id().equals(viewer.user().id());
  }
}
