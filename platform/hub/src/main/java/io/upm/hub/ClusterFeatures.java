package io.upm.hub;

import io.fabric8.kubernetes.client.Config;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.NamedRights;
import io.upm.hub.api.OutboundAddresses;
import io.upm.hub.engines.DatabaseFeatures;
import io.upm.hub.engines.backup.BucketReads;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterInfoRoutes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.MessageLiterals;
import io.upm.hub.fleet.PluginRoutes;
import io.upm.hub.fleet.ProjectRoutes;
import io.upm.hub.fleet.RoleBindingRoutes;
import io.upm.hub.identity.StoredAccounts;
import io.upm.hub.links.LinkFeatures;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.tickets.TicketFeatures;
import io.upm.link.ClusterGateway;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.gateway.KubernetesGateway;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Wires the packages that work with clusters. */
public final class ClusterFeatures implements HubFeatures {
  private static final String LOGIN_SECRET = "upm-hub-login";

  private final String namespace;
  private final ApiServerClient server;
  private final KubernetesGateway gateway;
  private final ClusterFleet fleet;
  private final EngineCatalog engines = new EngineCatalog();
  private final ChangeExecutor executor;
  private final DatabaseFeatures databases;
  private final RoleBindingRoutes roles;
  private final LinkFeatures links;
  private final TicketFeatures tickets;

  private ClusterFeatures(
      HubSettings settings,
      AuditTrail audit,
      ChangeFeed feed,
      HubDatabase database,
      Config config,
      UnaryOperator<ClusterGateway> decorator,
      OutboundAddresses.Resolver hosts) {
    this.namespace = settings.namespace();
    this.server = new ApiServerClient(config);
    this.gateway =
        new KubernetesGateway(
            server,
            settings
                .planService()
                .flatMap(service ->
                    settings
                        .planTokenFile()
                        .map(file -> new KubernetesGateway.PlanEndpoint(service, file))));
    this.fleet =
        new ClusterFleet(
            new FleetCluster(settings.clusterName(), decorator.apply(gateway), feed).start());
    this.executor = new ChangeExecutor(audit);
    this.databases =
        new DatabaseFeatures(
            fleet,
            engines,
            audit,
            settings.prometheusUrl(),
            new BucketReads(hosts, settings.allowsLoopbackStores()));
    var services =
        new FleetServices(
            fleet,
            database,
            audit,
            feed,
            new StoredAccounts(database),
            settings.publicUrl(),
            InstantSource.system());
    this.roles = new RoleBindingRoutes(fleet, executor, services.accounts());
    this.links = new LinkFeatures(services, server, namespace);
    this.tickets = new TicketFeatures(services, executor, engines, settings.outboundProxies());
  }

  public static HubFeatures start(
      HubSettings settings, AuditTrail audit, ChangeFeed feed, HubDatabase database) {
    return start(
        settings,
        audit,
        feed,
        database,
        ApiServerClient.configuration(settings.kubeconfig()),
        UnaryOperator.identity(),
        InetAddress::getAllByName);
  }

  /**
   * Starts the features with these credentials for the hub's own cluster.
   *
   * @param decorator wraps the gateway to the hub's own cluster
   * @param hosts resolves the hosts of object stores
   */
  public static HubFeatures start(
      HubSettings settings,
      AuditTrail audit,
      ChangeFeed feed,
      HubDatabase database,
      Config config,
      UnaryOperator<ClusterGateway> decorator,
      OutboundAddresses.Resolver hosts) {
    return new ClusterFeatures(settings, audit, feed, database, config, decorator, hosts);
  }

  @Override
  public HubAccess access() {
    return fleet;
  }

  @Override
  public void addRoutes(ApiRoutes api) {
    var routes =
        new ClusterRoutes(
            api, executor, (call, reply) -> MessageLiterals.filter(fleet, call, reply));
    new ClusterInfoRoutes(fleet, engines).addTo(routes);
    new ProjectRoutes(fleet).addTo(routes);
    roles.addTo(routes);
    new PluginRoutes(fleet, engines).addTo(routes);
    databases.addTo(routes);
    links.addTo(api);
    tickets.addTo(api, routes);
  }

  @Override
  public void startWork() {
    // Runs need the linked clusters, and approval rules need the labels.
    links.startWork();
    tickets.startWork();
  }

  @Override
  public NamedRights rights() {
    return new NamedRights() {
      @Override
      public List<Right> all(Caller caller) {
        return Stream.concat(roles.rights(caller).stream(), tickets.rights().stream()).toList();
      }

      @Override
      public void revokeRoles(Caller by, String subjectKind, String subject) {
        roles.revokeAllOf(by, subjectKind, subject);
      }
    };
  }

  @Override
  public Map<String, String> loginSecret() {
    try {
      return server
          .findSecret(namespace, LOGIN_SECRET)
          .map(ApiServerClient::decodeSecret)
          .orElse(Map.of());
    } catch (IOException e) {
      throw new ApiProblem(
          ApiProblem.Reason.CLUSTER_UNAVAILABLE,
          "The login link can't be checked: " + e.getMessage());
    }
  }

  @Override
  public boolean ready() {
    return fleet.local().hasReported() && links.isLoaded();
  }

  @Override
  public Map<String, Long> gauges() {
    return Map.of(
        "upm_hub_clusters", (long) fleet.all().size(),
        "upm_hub_clusters_unreachable",
            fleet.all().stream().filter(cluster -> !cluster.isReachable()).count(),
        "upm_hub_unitsets", fleet.all().stream().mapToLong(cluster -> cluster.sets().size()).sum());
  }

  @Override
  public void close() {
    tickets.close();
    databases.close();
    links.close();
    fleet.close();
    gateway.close();
    server.close();
  }
}
