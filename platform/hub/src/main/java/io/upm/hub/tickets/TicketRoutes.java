package io.upm.hub.tickets;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.AccountDirectory.Account;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.MessageLiterals;
import io.upm.hub.workflows.run.RunPlan;
import io.upm.hub.workflows.run.RunState;
import io.upm.hub.workflows.run.RunView;
import io.upm.hub.workflows.run.Runs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The routes of tickets and their runs. */
record TicketRoutes(
    FleetServices services, Runs runs, TicketRequests requests, TicketActions actions) {
  /** The list of awaited decisions looks at this many of the newest open tickets. */
  private static final int MAX_OPEN_TICKETS = 5000;

  private record Summary(
      long number,
      String title,
      String workflow,
      RunState state,
      String message,
      String requester,
      Instant created,
      Instant updated,
      boolean emergency,
      boolean awaitsReview,
      List<TicketTarget> targets,
      boolean mayLoseData,
      boolean canDecide) {
    static Summary of(Ticket ticket, String message, boolean canDecide) {
      Ticket.Request request = ticket.request();
      return new Summary(
          ticket.number(),
          request.title(),
          request.workflow(),
          ticket.status().state(),
          message,
          request.requester().name(),
          request.created(),
          ticket.status().updated(),
          request.emergency(),
          ticket.decisions().awaitsReview(),
          ticket.targets(),
          ticket.scope().changes().stream().anyMatch(ChangeFacts::mayLoseData),
          canDecide);
    }
  }

  private record Page(List<Summary> items, int awaiting, @Nullable String nextCursor) {}

  private record Detail(
      @JsonUnwrapped Summary summary,
      String reason,
      @Nullable Instant notBefore,
      @Nullable Instant expires,
      RunPlan plan,
      @Nullable String planDiff,
      @Nullable ApprovalNeeds approval,
      @Nullable String whyNotDecide,
      boolean canReject,
      boolean canCancel,
      boolean canRetry,
      List<TicketEvent> history,
      JsonNode run) {}

  void addTo(ApiRoutes routes) {
    routes.get("/tickets", this::list);
    routes.post("/tickets", call -> KubernetesErrors.translating(() -> create(call)));
    routes.get("/tickets/{ticket}", call -> ApiReply.ok(detailOf(ViewedTicket.of(services, call))));
    routes.post("/tickets/{ticket}/decisions", call -> changeTicket(call, actions::decide));
    routes.post("/tickets/{ticket}/comments", call -> changeTicket(call, actions::comment));
    routes.get("/runs/{ticket}", call -> ApiReply.ok(visibleRun(ViewedTicket.of(services, call))));
    routes.post("/runs/{ticket}/cancel", call -> changeRun(call, actions::cancel));
    routes.post("/runs/{ticket}/retry", call -> changeRun(call, actions::retry));
  }

  private ApiReply create(ApiCall call) {
    return call.dryRun()
        ? ApiReply.ok(requests.preview(call))
        : ApiReply.accepted(
            detailOf(ViewedTicket.of(services, call.caller(), requests.create(call))));
  }

  private ApiReply changeTicket(ApiCall call, BiConsumer<ApiCall, ViewedTicket> action) {
    action.accept(call, ViewedTicket.of(services, call));
    return ApiReply.ok(detailOf(ViewedTicket.of(services, call)));
  }

  private ApiReply changeRun(ApiCall call, BiConsumer<ApiCall, ViewedTicket> action) {
    ViewedTicket viewed = ViewedTicket.of(services, call);
    action.accept(call, viewed);
    return ApiReply.accepted(visibleRun(viewed));
  }

  private JsonNode visibleRun(ViewedTicket viewed) {
    return visibleRun(viewed, runOf(viewed));
  }

  private static JsonNode visibleRun(ViewedTicket viewed, RunView run) {
    JsonNode whole = HubJson.MAPPER.valueToTree(run);
    JsonNode masked = MessageLiterals.maskAll(run);
    return masked.equals(whole) || viewed.maySeeData() ? whole : masked;
  }

  /** What users have written stays as it is. */
  private List<TicketEvent> visibleHistory(ViewedTicket viewed) {
    return services
        .database()
        .read(handle -> TicketTable.eventsOf(handle, viewed.number()))
        .stream()
        .map(event ->
            event.user() != null
                ? event
                : new TicketEvent(
                    event.type(), event.time(), null, null, viewed.visibleMessage(event.text())))
        .toList();
  }

  private RunView runOf(ViewedTicket viewed) {
    Ticket ticket = viewed.ticket();
    return runs.find(viewed.number())
        .map(run ->
            run.replacingMessage(ticket.status().message(), viewed.access().messageOf(ticket)))
        .orElseThrow(() -> ApiProblem.notFound("Run", String.valueOf(viewed.number())));
  }

  private Detail detailOf(ViewedTicket viewed) {
    Ticket ticket = viewed.ticket();
    TicketStanding standing = viewed.standing();
    Optional<ApiProblem> refusal = standing.awaited().flatMap(viewed::whyNot);
    TicketTable.StoredPlan plan =
        services.database().read(handle -> TicketTable.planOf(handle, ticket.number()));
    RunView run = runOf(viewed);
    RunState state = ticket.status().state();
    return new Detail(
        Summary.of(
            ticket,
            viewed.visibleMessage(viewed.access().messageOf(ticket)),
            standing.awaited().isPresent() && refusal.isEmpty()),
        ticket.request().reason(),
        ticket.request().notBefore(),
        ticket.waits() && !standing.runsAsEmergency() ? ticket.status().expires() : null,
        plan.plan(),
        plan.diff().isEmpty() ? null : plan.diff(),
        ApprovalNeeds.of(standing, viewed.access(), services.accounts()).orElse(null),
        refusal.map(ApiProblem::detail).orElse(null),
        standing.awaitsApproval() && viewed.whyNot(TicketStanding.Decision.REJECT).isEmpty(),
        viewed.mayControl() && !state.hasEnded() && !run.cancelling(),
        viewed.mayControl() && state == RunState.FAILED && standing.requesterIsEnabled(),
        visibleHistory(viewed),
        visibleRun(viewed, run));
  }

  private ApiReply list(ApiCall call) {
    String view =
        call.query("view")
            .map(text ->
                RequestFields.parseChoice("view", text, List.of("awaiting", "mine", "open", "all")))
            .orElse("all");
    int limit = call.limit();
    long before = call.query("cursor").map(TicketRoutes::parseCursor).orElse(Long.MAX_VALUE);
    TicketAccess access = TicketAccess.forList(services);
    Account account = access.accountOf(call.caller());
    Set<String> viewable =
        access.viewable(account.caller(), services.database().read(TicketSearch::places));
    Supplier<TicketSearch> visible = () -> new TicketSearch().visibleTo(account.id(), viewable);

    Set<Long> awaiting =
        newest(visible.get().open(), MAX_OPEN_TICKETS).stream()
            .filter(ticket -> canDecide(access, ticket, account))
            .map(Ticket::number)
            .collect(Collectors.toSet());
    TicketSearch search = visible.get().before(before).matching(call);
    List<Ticket> found =
        switch (view) {
          case "awaiting" ->
              newest(search.open(), MAX_OPEN_TICKETS).stream()
                  .filter(ticket -> awaiting.contains(ticket.number()))
                  .toList();
          case "mine" -> newest(search.requestedBy(account.id()), limit + 1);
          case "open" -> newest(search.open(), limit + 1);
          default -> newest(search, limit + 1);
        };
    return ApiReply.ok(
        new Page(
            found.stream()
                .limit(limit)
                .map(ticket ->
                    Summary.of(
                        ticket,
                        access.visibleMessage(account.caller(), ticket, access.messageOf(ticket)),
                        awaiting.contains(ticket.number())))
                .toList(),
            awaiting.size(),
            found.size() > limit ? String.valueOf(found.get(limit - 1).number()) : null));
  }

  private List<Ticket> newest(TicketSearch search, int limit) {
    return services.database().read(handle -> search.newest(handle, limit));
  }

  private static boolean canDecide(TicketAccess access, Ticket ticket, Account account) {
    TicketStanding standing = access.standingOf(ticket);
    return standing
        .awaited()
        .filter(decision -> standing.whyNot(decision, access.deciderFor(ticket, account)).isEmpty())
        .isPresent();
  }

  private static long parseCursor(String text) {
    if (!text.matches("\\d{1,18}")) {
      throw ApiProblem.notAllowed("cursor", text, "the nextCursor of the previous page");
    }
    return Long.parseLong(text);
  }
}
