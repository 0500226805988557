package io.upm.hub.tickets;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.upm.hub.api.AccountDirectory;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.UserCluster;
import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Lets administrators manage approval rules. */
record RuleRoutes(FleetServices services, ApprovalSettings settings, EngineCatalog engines) {
  private static final int MAX_RULES = 200;

  private record Item(@JsonUnwrapped ApprovalRule rule, String etag, RuleMatches matches) {
    static Item of(ApprovalRule rule, RuleMatches.Inventory existing) {
      return new Item(rule, rule.version().etag(), RuleMatches.of(rule, existing));
    }
  }

  void addTo(ApiRoutes routes) {
    routes.get("/approval-rules", this::list);
    routes.put("/approval-rules/{id}", this::save);
    routes.delete("/approval-rules/{id}", this::delete);
  }

  private ApiReply list(ApiCall call) {
    settings.requireManager(call);
    RuleMatches.Inventory existing = inventory(call.caller());
    return ApiReply.items(
        services.database().read(RuleTable::all).stream()
            .map(rule -> Item.of(rule, existing))
            .toList());
  }

  private RuleMatches.Inventory inventory(Caller caller) {
    var actions = new HashSet<String>();
    return new RuleMatches.Inventory(
        services.fleet().registered().stream()
            .map(cluster ->
                new RuleMatches.Cluster(
                    cluster.name(),
                    cluster.labels(),
                    cluster.projectNames().stream()
                        .collect(Collectors.toMap(name -> name, cluster::projectLabels))))
            .toList(),
        services.accounts().all().stream().map(AccountDirectory.Account::caller).toList(),
        () -> {
          if (actions.isEmpty()) {
            ClusterFleet.fromResponsive(
                    services.fleet().all(),
                    cluster -> engines.active(new UserCluster(cluster, caller)))
                .forEach(engine -> engine.actions().forEach(action -> actions.add(action.name())));
          }
          return actions;
        });
  }

  private ApiReply save(ApiCall call) {
    String name = settings.authorize(call, "approval-rule.save");
    if (name.equals(Requirement.PROTECTED_PROJECT)) {
      throw ApiProblem.notAllowed(
          "id", name, "another name, because this one stands for the protection of projects");
    }
    ApprovalRule rule = ApprovalRule.read(name, call.body());
    Item item = Item.of(rule, inventory(call.caller()));
    if (call.dryRun()) {
      services.database().read(handle -> versionOf(handle, name)).requireMatch(call);
      return ApiReply.ok(item);
    }
    String summary = "Save the approval rule %s.".formatted(name);
    String requested = "+ " + StoredJson.write(rule);
    // A stale request has not asked to remove the values that its user never saw.
    services
        .audit()
        .requireVersion(
            call,
            services.database().read(handle -> versionOf(handle, name)),
            Intent.inHub("approval-rule.save", name, summary, requested));
    String diff = find(name).map(old -> "- " + StoredJson.write(old) + "\n").orElse("") + requested;
    settings.change(
        call,
        Intent.inHub("approval-rule.save", name, summary, diff),
        transaction -> {
          versionOf(transaction, name).requireMatch(call);
          RuleTable.save(transaction, rule);
          if (RuleTable.all(transaction).size() > MAX_RULES) {
            throw ApiProblem.conflict(
                "The hub has %d approval rules, which is the limit. Delete one first."
                    .formatted(MAX_RULES));
          }
        });
    services.feed().publishStoreChange(TicketFeatures.TICKETS_KEY);
    return ApiReply.ok(item);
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
        transaction -> {
          versionOf(transaction, name).requireMatch(call);
          RuleTable.delete(transaction, name);
        });
    services.feed().publishStoreChange(TicketFeatures.TICKETS_KEY);
    return ApiReply.noContent();
  }

  private Optional<ApprovalRule> find(String name) {
    return services.database().read(handle -> RuleTable.find(handle, name));
  }

  private static ObjectVersion versionOf(Handle handle, String name) {
    return RuleTable.find(handle, name)
        .map(ApprovalRule::version)
        .orElseGet(() -> ObjectVersion.absent("Approval rule " + name));
  }
}
