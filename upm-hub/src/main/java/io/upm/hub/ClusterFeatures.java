package io.upm.hub;

import io.fabric8.kubernetes.client.Config;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubAccess;
import io.upm.hub.api.HubJson;
import io.upm.hub.engines.DatabaseFeatures;
import io.upm.hub.fleet.ChangeExecutor;
import io.upm.hub.fleet.ClusterFleet;
import io.upm.hub.fleet.ClusterInfoRoutes;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.FleetServices;
import io.upm.hub.fleet.PluginRoutes;
import io.upm.hub.fleet.ProjectRoutes;
import io.upm.hub.fleet.RoleBindingRoutes;
import io.upm.hub.identity.StoredAccounts;
import io.upm.hub.store.HubDatabase;
import io.upm.hub.tickets.TicketFeatures;
import io.upm.link.ClusterGateway;
import io.upm.link.GatewayResponse;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.gateway.KubernetesGateway;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Wires the packages that work with clusters. */
public final class ClusterFeatures implements HubFeatures {
  private static final String LOGIN_SECRET = "upm-hub-login";
  private static final Duration LOGIN_SECRET_TIMEOUT = Duration.ofSeconds(10);

  private final String namespace;
  private final ApiServerClient server;
  private final KubernetesGateway gateway;
  private final ClusterFleet fleet;
  private final EngineCatalog engines = new EngineCatalog();
  private final ChangeExecutor executor;
  private final DatabaseFeatures databases;
  private final TicketFeatures tickets;

  private ClusterFeatures(
      HubSettings settings,
      AuditTrail audit,
      ChangeFeed feed,
      HubDatabase database,
      Config config,
      UnaryOperator<ClusterGateway> decorator) {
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
    this.executor = new ChangeExecutor(audit, feed);
    this.databases = new DatabaseFeatures(fleet, engines, audit, settings.prometheusUrl());
    var services =
        new FleetServices(
            fleet,
            database,
            audit,
            feed,
            new StoredAccounts(database),
            settings.publicUrl(),
            InstantSource.system());
    this.tickets = new TicketFeatures(services, executor);
  }

  public static HubFeatures start(
      HubSettings settings, AuditTrail audit, ChangeFeed feed, HubDatabase database) {
    return start(
        settings,
        audit,
        feed,
        database,
        ApiServerClient.configuration(settings.kubeconfig()),
        UnaryOperator.identity());
  }

  /**
   * @param decorator wraps the gateway to the hub's own cluster
   */
  public static HubFeatures start(
      HubSettings settings,
      AuditTrail audit,
      ChangeFeed feed,
      HubDatabase database,
      Config config,
      UnaryOperator<ClusterGateway> decorator) {
    return new ClusterFeatures(settings, audit, feed, database, config, decorator);
  }

  @Override
  public HubAccess access() {
    return fleet;
  }

  @Override
  public void addRoutes(ApiRoutes api) {
    var routes = new ClusterRoutes(api, executor);
    new ClusterInfoRoutes(fleet, engines).addTo(routes);
    new ProjectRoutes(fleet).addTo(routes);
    new RoleBindingRoutes(fleet, executor).addTo(routes);
    new PluginRoutes(fleet, engines).addTo(routes);
    databases.addTo(routes);
    tickets.addTo(api, routes);
  }

  @Override
  public void startWork() {
    tickets.startWork();
  }

  @Override
  public void removeRolesOf(Caller by, String user) {
    new RoleBindingRoutes(fleet, executor).revokeAllOf(by, user);
  }

  @Override
  public Map<String, String> loginSecret() {
    try (GatewayResponse response =
        server.get(
            "/api/v1/namespaces/%s/secrets/%s".formatted(namespace, LOGIN_SECRET),
            LOGIN_SECRET_TIMEOUT)) {
      if (!response.succeeded() && response.status() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw new IOException("the API server answered with status " + response.status());
      }
      return HubJson.MAPPER
          .readTree(response.bytes())
          .path("data")
          .propertyStream()
          .collect(
              Collectors.toMap(
                  Map.Entry::getKey,
                  entry ->
                      new String(
                          Base64.getDecoder().decode(entry.getValue().asText()),
                          StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new ApiProblem(
          ApiProblem.Reason.CLUSTER_UNAVAILABLE,
          "The login link can't be checked: " + e.getMessage());
    }
  }

  @Override
  public boolean ready() {
    return fleet.local().hasReported();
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
    fleet.close();
    gateway.close();
    server.close();
  }
}
