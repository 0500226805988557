package io.upm.cli.cluster;

import static java.net.HttpURLConnection.HTTP_CONFLICT;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.cli.support.ChartDeployment;
import java.util.Optional;

/** The link's Deployment and Secret in the selected cluster. */
final class InstalledLink {
  private static final int MAX_WRITE_ATTEMPTS = 5;

  private final KubernetesClient client;
  private final String namespace;

  InstalledLink(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * @param namespace empty to search all namespaces
   * @throws CliException unless there is exactly one link
   */
  static InstalledLink find(KubernetesClient client, Optional<String> namespace) {
    return new InstalledLink(
        client, ChartDeployment.find(client, "link", namespace).getMetadata().getNamespace());
  }

  String namespace() {
    return namespace;
  }

  Optional<LinkSecret> secret() {
    return Optional.ofNullable(resource().get()).map(LinkSecret::new);
  }

  /** Writes the Secret. The link writes its reports there too, so a conflict is retried. */
  void write(LinkSecret desired) {
    var secrets = client.secrets().inNamespace(namespace);
    for (int attempt = 1; ; attempt++) {
      try {
        Secret existing = resource().get();
        if (existing == null) {
          secrets.resource(desired.secret()).create();
        } else {
          secrets.resource(desired.replacing(existing)).update();
        }
        return;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HTTP_CONFLICT || attempt == MAX_WRITE_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  void deleteSecret() {
    resource().delete();
  }

  /** Returns the command that shows why the link doesn't report. */
  String inspectionCommand() {
    return "kubectl -n %s describe pods -l %s=upm-link"
        .formatted(namespace, ChartDeployment.NAME_LABEL);
  }

  private Resource<Secret> resource() {
    return client.secrets().inNamespace(namespace).withName(LinkSecret.NAME);
  }
}
