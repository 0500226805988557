package io.upm.cli.hub;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.upm.cli.support.ChartDeployment;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.Objects;
import java.util.Optional;

/** The hub's Deployment, as the chart creates it. */
final class InstalledHub {
  static final String NAME = "upm-hub";

  /** The container port of the API and the console. */
  static final int PORT = 8080;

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
    return new InstalledHub(client, ChartDeployment.find(client, "hub", namespace));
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
                    .formatted(namespace(), ChartDeployment.NAME_LABEL, NAME)));
  }
}
