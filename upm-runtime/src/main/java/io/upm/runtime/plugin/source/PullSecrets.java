package io.upm.runtime.plugin.source;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Reads registry credentials from Secrets in the runtime's namespace. */
public final class PullSecrets {
  private static final String KEY = ".dockerconfigjson";

  private final KubernetesClient client;
  private final String namespace;

  public PullSecrets(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * Returns the credentials for a location from the build's pull secret, or none if it has no pull
   * secret.
   */
  public Credentials forBuild(DesiredBuild desired, String where) throws IOException {
    return desired.pullSecret().isPresent()
        ? find(desired.pullSecret().get(), where)
        : Credentials.NONE;
  }

  /**
   * Returns a Secret's credentials for a host or a repository.
   *
   * @throws IOException if the Secret is missing or has the wrong type; both can be fixed, so a
   *     retry may succeed
   */
  Credentials find(String name, String where) throws IOException {
    Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
    Map<String, String> data = secret == null ? null : secret.getData();
    String encoded = data == null ? null : data.get(KEY);
    if (encoded == null) {
      throw new IOException(
          "spec.pullSecret \"%s\": there is no Secret %s/%s of type kubernetes.io/dockerconfigjson"
              .formatted(name, namespace, name));
    }
    try {
      return Credentials.find(
          new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8), where);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "%s of Secret %s/%s is not a Docker configuration file".formatted(KEY, namespace, name),
          e);
    }
  }
}
