package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Creates the Project for a test's namespace, which is the first step for users of unit-operator.
 */
public final class TeamProject implements AutoCloseable {
  private final Cluster cluster;
  private final String manifest;

  public TeamProject(Cluster cluster) {
    this.cluster = cluster;
    this.manifest =
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: Project
        metadata: {name: %s}
        """
            .formatted(cluster.namespace);
    cluster.client.resource(manifest).serverSideApply();
    cluster.await("the Project's key", () -> key() != null);
  }

  private Secret key() {
    return cluster.client.secrets().inNamespace(cluster.namespace).withName("aes-secret-key").get();
  }

  /**
   * Writes a Secret as those users' Job does: encrypted with the Project's key, and as the
   * Project's service account.
   */
  public void writeSecret(String name, String password, String... users) {
    byte[] key =
        Base64.getDecoder().decode(Objects.requireNonNull(key().getData().get("AES_SECRET_KEY")));
    var data = new TreeMap<String, String>();
    List.of(users).forEach(user -> data.put(user, Manifests.encrypted(password, key)));
    Secret secret =
        new SecretBuilder().withNewMetadata().withName(name).endMetadata().withData(data).build();
    KubernetesClient job =
        cluster
            .client
            .newClient(
                new RequestConfigBuilder(cluster.client.getConfiguration().getRequestConfig())
                    .withImpersonateUsername(
                        "system:serviceaccount:%s:%<s-serviceaccount".formatted(cluster.namespace))
                    .build())
            .adapt(KubernetesClient.class);
    cluster.await(
        "the service account may make the Secret",
        () -> job.resource(secret).inNamespace(cluster.namespace).serverSideApply() != null);
  }

  /** Call this before deleting the namespace, which the Project would recreate. */
  @Override
  public void close() {
    cluster.client.resource(manifest).delete();
  }
}
