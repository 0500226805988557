package io.upm.runtime.unit;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;

/** Reads the UID of the namespace kube-system once, which is the usual id of a cluster. */
final class ClusterIdReader {
  private final KubernetesClient client;
  private Optional<String> id = Optional.empty();
  private boolean isRead;

  ClusterIdReader(KubernetesClient client) {
    this.client = client;
  }

  /** Returns empty if a custom RBAC role doesn't allow reading that namespace. */
  synchronized Optional<String> read() {
    if (!isRead) {
      try {
        id =
            Optional.ofNullable(client.namespaces().withName("kube-system").get())
                .map(namespace -> namespace.getMetadata().getUid());
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
          throw e;
        }
      }
      isRead = true;
    }
    return id;
  }
}
