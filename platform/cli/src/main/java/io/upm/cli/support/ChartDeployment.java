package io.upm.cli.support;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;

/** Finds a Deployment that UPM's chart creates only on request. */
public final class ChartDeployment {
  public static final String NAME_LABEL = "app.kubernetes.io/name";

  private static final String USUAL_NAMESPACE = "upm-system";

  private ChartDeployment() {}

  /**
   * @param part the chart's key for it, such as {@code hub}
   * @param namespace empty to search all namespaces
   * @throws CliException unless there is exactly one
   */
  public static Deployment find(KubernetesClient client, String part, Optional<String> namespace) {
    String name = "upm-" + part;
    List<Deployment> found =
        namespace.map(one -> findIn(client, name, one)).orElseGet(() -> findAll(client, name));
    if (found.isEmpty()) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          ("the %1$s isn't installed in %2$s. To install it, upgrade UPM's Helm release with"
                  + " --reset-then-reuse-values --set %1$s.enabled=true")
              .formatted(part, namespace.map(one -> "namespace " + one).orElse("this cluster")));
    }
    if (found.size() > 1) {
      // Anyone who may create a Deployment can give it this name, and would then get a token.
      List<String> namespaces = found.stream().map(d -> d.getMetadata().getNamespace()).toList();
      throw new CliException(
          ExitCodes.USAGE,
          "several namespaces have a %s: %s. Select one with --namespace"
              .formatted(part, String.join(", ", namespaces)));
    }
    return found.getFirst();
  }

  public static boolean isInstalled(KubernetesClient client, String part) {
    return !findAll(client, "upm-" + part).isEmpty();
  }

  private static List<Deployment> findIn(KubernetesClient client, String name, String namespace) {
    Deployment found = client.apps().deployments().inNamespace(namespace).withName(name).get();
    return found == null ? List.of() : List.of(found);
  }

  private static List<Deployment> findAll(KubernetesClient client, String name) {
    try {
      return client
          .apps()
          .deployments()
          .inAnyNamespace()
          .withLabel(NAME_LABEL, name)
          .list()
          .getItems();
    } catch (KubernetesClientException e) {
      // The user may have rights only in UPM's namespace.
      List<Deployment> usual =
          e.getCode() == HTTP_FORBIDDEN ? findIn(client, name, USUAL_NAMESPACE) : List.of();
      if (usual.isEmpty()) {
        throw e;
      }
      return usual;
    }
  }
}
