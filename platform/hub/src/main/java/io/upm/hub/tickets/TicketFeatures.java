package io.upm.hub.tickets;

import io.upm.api.http.ProxyRules;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.NamedRights;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.workflows.WorkflowFeatures;
import io.upm.hub.workflows.run.Runs;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** The entry to this package. It starts and stops the workflows, too. */
public final class TicketFeatures implements AutoCloseable {
  static final String TICKETS_KEY = "tickets";
  static final String APPROVALS_KEY = "approvals";

  private final FleetServices services;
  private final ChangeExecutor executor;
  private final EngineCatalog engines;
  private final WorkflowFeatures workflows;
  private final WebhookSender sender;
  private final WebhookDispatcher dispatcher;

  public TicketFeatures(
      FleetServices services, ChangeExecutor executor, EngineCatalog engines, ProxyRules proxies) {
    this.engines = engines;
    this.services = services;
    this.executor = executor;
    this.workflows = new WorkflowFeatures(services);
    this.sender =
        new WebhookSender(
            services.database(), services.clock(), proxies, InetAddress::getAllByName);
    this.dispatcher =
        new WebhookDispatcher(services.database(), services.feed(), services.clock(), sender);
  }

  public void addTo(ApiRoutes api, ClusterRoutes routes) {
    var history = new TicketHistory(services.publicUrl());
    workflows.addTo(api, routes, new TicketSupervisor(services, history));
    Runs runs = workflows.runs();
    var requests = new TicketRequests(services, runs, history);
    executor.consult(requests);
    executor.followWith(workflows.outcomes());
    new TicketRoutes(services, runs, requests, new TicketActions(services, runs, history))
        .addTo(api);
    var settings = new ApprovalSettings(services);
    new RuleRoutes(services, settings, engines).addTo(api);
    new WebhookRoutes(services, settings, sender).addTo(api);
  }

  /** Returns the groups that approve under a rule. */
  public List<NamedRights.Right> rights() {
    return services.database().read(RuleTable::all).stream()
        .flatMap(rule ->
            Stream.ofNullable(rule.group())
                .map(group ->
                    new NamedRights.Right(NamedRights.GROUP, group, null, null, null, rule.name())))
        .toList();
  }

  /** Starts to carry out runs and to deliver webhooks on this replica. */
  public void startWork() {
    workflows.startWork();
    dispatcher.start();
  }

  @Override
  public void close() {
    workflows.close();
    dispatcher.close();
    sender.close();
  }
}
