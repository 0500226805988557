package io.upm.hub.links;

import io.upm.hub.api.ApiRoutes;
import io.upm.hub.fleet.FleetServices;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.protocol.Frame;
import io.upm.link.protocol.LinkMessages;

/** Connects further clusters to the fleet: their registration, and their links' WebSocket. */
public final class LinkFeatures implements AutoCloseable {
  private final LinkedClusters clusters;
  private final ClusterAdminRoutes routes;
  private final LinkEndpoint endpoint;

  /**
   * @param server of the hub's own cluster
   * @param namespace the one that the hub runs in
   */
  public LinkFeatures(FleetServices services, ApiServerClient server, String namespace) {
    clusters = new LinkedClusters(services);
    routes = new ClusterAdminRoutes(services, clusters);
    endpoint =
        new LinkEndpoint(
            new LinkAdmission(services, clusters, server, namespace),
            services.database().replicas());
  }

  public void addTo(ApiRoutes api) {
    routes.addTo(api);
    api.socket(LinkMessages.PATH, Frame.MAX_BYTES, endpoint);
  }

  /** Adds the registered clusters to the fleet, and follows their changes. */
  public void startWork() {
    clusters.start();
  }

  /** Whether the fleet has the registered clusters and their labels. */
  public boolean isLoaded() {
    return clusters.isLoaded();
  }

  @Override
  public void close() {
    clusters.close();
  }
}
