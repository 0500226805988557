package io.upm.runtime.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The Lease on the API server. It retries nothing, as the election decides when to. */
final class ApiLeaseStore implements LeaseStore {
  private final KubernetesClient client;
  private final String namespace;

  ApiLeaseStore(KubernetesClient client, String namespace, Duration timeout) {
    var settings =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestTimeout(Math.toIntExact(timeout.toMillis()))
            .withRequestRetryBackoffLimit(0)
            .build();
    this.client = client.newClient(settings).adapt(KubernetesClient.class);
    this.namespace = namespace;
  }

  @Override
  public @Nullable Lease read() {
    return client.leases().inNamespace(namespace).withName(LeaseElection.LEASE).get();
  }

  @Override
  public Lease write(Lease lease) {
    var resource = client.leases().inNamespace(namespace).resource(lease);
    return lease.getMetadata().getResourceVersion() == null ? resource.create() : resource.update();
  }
}
