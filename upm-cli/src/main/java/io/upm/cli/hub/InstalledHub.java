package io.upm.cli.hub;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The hub's Deployment, as the chart creates it. */
final class InstalledHub {
  static final String NAME = "upm-hub";

  /** The container port of the API and the console. */
  static final int PORT = 8080;

  private static final String NAME_LABEL = "app.kubernetes.io/name";
  private static final String USUAL_NAMESPACE = "upm-system";

  private final KubernetesClient client;
  private final Deployment deployment;

  private InstalledHub(KubernetesClient client, Deployment deployment) {
    this.client = client;
    this.deployment = deployment;
  }

  /**
   * @param namespace empty to search all namespaces
   * @throws CliException unless there is exactly one hub
   */
  static InstalledHub find(KubernetesClient client, Optional<String> namespace) {
    List<Deployment> found =
        namespace.map(name -> hubIn(client, name)).orElseGet(() -> allHubs(client));
    if (found.isEmpty()) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          ("the hub isn't installed in %s. To install it, upgrade UPM's Helm release with"
                  + " --reset-then-reuse-values --set hub.enabled=true")
              .formatted(namespace.map(name -> "namespace " + name).orElse("this cluster")));
    }
    if (found.size() > 1) {
      // Anyone who may create a Deployment can give it this name, and a URL of their own.
      List<String> namespaces = found.stream().map(d -> d.getMetadata().getNamespace()).toList();
      throw new CliException(
          ExitCodes.USAGE,
          "several namespaces have a hub: %s. Select one with --namespace"
              .formatted(String.join(", ", namespaces)));
    }
    return new InstalledHub(client, found.getFirst());
  }

  private static List<Deployment> hubIn(KubernetesClient client, String namespace) {
    Deployment hub = client.apps().deployments().inNamespace(namespace).withName(NAME).get();
    return hub == null ? List.of() : List.of(hub);
  }

  private static List<Deployment> allHubs(KubernetesClient client) {
    try {
      return client
          .apps()
          .deployments()
          .inAnyNamespace()
          .withLabel(NAME_LABEL, NAME)
          .list()
          .getItems();
    } catch (KubernetesClientException e) {
      // The user may have rights only in UPM's namespace.
      List<Deployment> usual =
          e.getCode() == HTTP_FORBIDDEN ? hubIn(client, USUAL_NAMESPACE) : List.of();
      if (usual.isEmpty()) {
        throw e;
      }
      return usual;
    }
  }

  String namespace() {
    return deployment.getMetadata().getNamespace();
  }

  Optional<String> publicUrl() {
    return deployment.getSpec().getTemplate().getSpec().getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(variable -> "UPM_HUB_URL".equals(variable.getName()))
        .map(EnvVar::getValue)
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** Makes the hub accept this login instead of any earlier one. */
  void register(OneTimeLogin login) {
    client
        .resource(login.secret(namespace()))
        .fieldManager("upm")
        .forceConflicts()
        .serverSideApply();
  }

  /**
   * @throws CliException if no Pod is ready
   */
  void requireReady() {
    readyPodName();
  }

  /**
   * @throws CliException if no Pod is ready
   */
  PodResource readyPod() {
    return client.pods().inNamespace(namespace()).withName(readyPodName());
  }

  private String readyPodName() {
    return client
        .pods()
        .inNamespace(namespace())
        .withLabelSelector(deployment.getSpec().getSelector())
        .list()
        .getItems()
        .stream()
        .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
        .map(pod -> pod.getMetadata().getName())
        .findFirst()
        .orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                "the hub has no ready Pod. To see why, run: kubectl -n %s describe pods -l %s=%s"
                    .formatted(namespace(), NAME_LABEL, NAME)));
  }
}
