package io.upm.hub.tickets;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.fleet.FleetServices;
import java.util.Optional;

/** Lets administrators manage approval rules. */
record RuleRoutes(FleetServices services, ApprovalSettings settings) {
  private static final int MAX_RULES = 200;

  void addTo(ApiRoutes routes) {
    routes.get("/approval-rules", this::list);
    routes.put("/approval-rules/{id}", this::save);
    routes.delete("/approval-rules/{id}", this::delete);
  }

  private ApiReply list(ApiCall call) {
    settings.requireManager(call);
    return ApiReply.items(services.database().read(RuleTable::all));
  }

  private ApiReply save(ApiCall call) {
    String name = settings.authorize(call, "approval-rule.save");
    if (name.equals(Requirement.PROTECTED_PROJECT)) {
      throw ApiProblem.notAllowed(
          "id", name, "another name, because this one stands for the protection of projects");
    }
    ApprovalRule rule = ApprovalRule.read(name, call.body());
    String diff =
        find(name).map(old -> "- " + StoredJson.write(old) + "\n").orElse("")
            + "+ "
            + StoredJson.write(rule);
    settings.change(
        call,
        Intent.inHub(
            "approval-rule.save", name, "Save the approval rule %s.".formatted(name), diff),
        transaction -> {
          RuleTable.save(transaction, rule);
          if (RuleTable.all(transaction).size() > MAX_RULES) {
            throw ApiProblem.conflict(
                "The hub has %d approval rules, which is the limit. Delete one first."
                    .formatted(MAX_RULES));
          }
        });
    services.feed().publishStoreChange(TicketFeatures.TICKETS_KEY);
    return ApiReply.ok(rule);
  }

  private ApiReply delete(ApiCall call) {
    String name = settings.authorize(call, "approval-rule.delete");
    ApprovalRule rule = find(name).orElseThrow(() -> ApiProblem.notFound("Approval rule", name));
    settings.change(
        call,
        Intent.inHub(
            "approval-rule.delete",
            name,
            "Delete the approval rule %s.".formatted(name),
            "- " + StoredJson.write(rule)),
        transaction -> RuleTable.delete(transaction, name));
    services.feed().publishStoreChange(TicketFeatures.TICKETS_KEY);
    return ApiReply.noContent();
  }

  private Optional<ApprovalRule> find(String name) {
    return services.database().read(RuleTable::all).stream()
        .filter(rule -> rule.name().equals(name))
        .findFirst();
  }
}
