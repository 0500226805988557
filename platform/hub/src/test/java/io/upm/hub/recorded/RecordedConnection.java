package io.upm.hub.recorded;

import io.upm.link.ClusterGateway;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.gateway.KubernetesGateway;
import java.util.Optional;

/** The hub's gateway to a {@link RecordedCluster}, for tests that assemble parts of the hub. */
public final class RecordedConnection implements AutoCloseable {
  private final ApiServerClient client;
  private final KubernetesGateway real;
  private final ClusterGateway gateway;

  public RecordedConnection(RecordedCluster cluster) {
    client = new ApiServerClient(cluster.hubCredentials(cluster.url().toString()));
    real = new KubernetesGateway(client, Optional.empty());
    gateway = new RecordedGateway(real, cluster);
  }

  public ClusterGateway gateway() {
    return gateway;
  }

  @Override
  public void close() {
    real.close();
    client.close();
  }
}
