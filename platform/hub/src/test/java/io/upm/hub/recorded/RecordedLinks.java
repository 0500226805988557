package io.upm.hub.recorded;

import static org.awaitility.Awaitility.await;

import io.upm.hub.HubTestClient;
import io.upm.link.ClusterGateway;
import io.upm.link.client.LinkClient;
import io.upm.link.client.LinkStatus;
import io.upm.link.client.LinkStore;
import io.upm.link.client.LinkTimings;
import io.upm.link.client.MemoryLinkStore;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.gateway.KubernetesGateway;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs real links that all show the {@link RecordedCluster}, each as if it were another cluster.
 */
public final class RecordedLinks implements AutoCloseable {
  private final ApiServerClient server;
  private final KubernetesGateway real;
  private final ClusterGateway gateway;
  private final List<LinkClient> links = new CopyOnWriteArrayList<>();

  public RecordedLinks(RecordedCluster cluster) {
    server = new ApiServerClient(cluster.hubCredentials(cluster.url().toString()));
    real = new KubernetesGateway(server, Optional.empty());
    gateway = new RecordedGateway(real, cluster);
  }

  /** Registers a cluster, and returns its join token. */
  public static String register(HubTestClient admin, String name) {
    return admin.post("/clusters", Map.of("name", name)).ok().path("token").asText();
  }

  /** Waits until a link reports a state, and returns its message. */
  public static String awaitState(MemoryLinkStore store, String state) {
    return await("the state " + state)
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .until(store::status, (LinkStatus status) -> status.is(state))
        .message();
  }

  public ClusterGateway gateway() {
    return gateway;
  }

  public LinkClient start(LinkStore store) {
    return start(store, gateway, LinkTimings.DEFAULT);
  }

  public LinkClient start(LinkStore store, ClusterGateway served, LinkTimings timings) {
    LinkClient link = LinkClient.start(served, store, timings, Map.of());
    links.add(link);
    return link;
  }

  /** Stops the links, and removes their clusters from the hub. */
  public void removeAll(HubTestClient admin) {
    links.forEach(LinkClient::close);
    links.clear();
    admin.get("/clusters").each("name").stream()
        .filter(name -> !name.equals("local"))
        .forEach(name -> admin.delete("/clusters/%s?confirm=%s".formatted(name, name)));
  }

  @Override
  public void close() {
    links.forEach(LinkClient::close);
    real.close();
    server.close();
  }
}
