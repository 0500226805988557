package io.upm.cli.hub;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.upm.cli.support.ChartDeployment;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The hub's Pods and volumes, for the commands that work on its data. */
record HubWorkload(KubernetesClient client, Deployment deployment) {
  static HubWorkload find(KubernetesClient client, Optional<String> namespace) {
    return new HubWorkload(client, ChartDeployment.find(client, "hub", namespace));
  }

  String namespace() {
    return deployment.getMetadata().getNamespace();
  }

  PodSpec podSpec() {
    return deployment.getSpec().getTemplate().getSpec();
  }

  boolean usesMysql() {
    return variable("UPM_HUB_MYSQL_HOST").isPresent();
  }

  /** Returns the PVC with the SQLite file that the hub uses, or used before its MySQL. */
  Optional<String> sqliteClaim() {
    return usesMysql() ? variable("UPM_HUB_SQLITE_CLAIM") : claimOf(podSpec());
  }

  private static Optional<String> claimOf(PodSpec pod) {
    return pod.getVolumes().stream()
        .map(Volume::getPersistentVolumeClaim)
        .filter(Objects::nonNull)
        .map(claim -> claim.getClaimName())
        .findFirst();
  }

  private Optional<String> variable(String name) {
    return podSpec().getContainers().stream()
        .map(Container::getEnv)
        .flatMap(List::stream)
        .filter(variable -> variable.getName().equals(name))
        .map(EnvVar::getValue)
        .findFirst();
  }

  List<Pod> pods() {
    return client
        .pods()
        .inNamespace(namespace())
        .withLabelSelector(deployment.getSpec().getSelector())
        .list()
        .getItems();
  }

  List<Pod> podsOnSqlite() {
    return pods().stream().filter(pod -> claimOf(pod.getSpec()).isPresent()).toList();
  }

  /** Deletes Pods, and waits until the hub is ready without them. */
  void replace(List<Pod> pods, Duration timeout) {
    pods.forEach(pod -> client.resource(pod).delete());
    int wanted = deployment.getSpec().getReplicas();
    try {
      client
          .pods()
          .inNamespace(namespace())
          .withLabelSelector(deployment.getSpec().getSelector())
          .informOnCondition(now ->
              now.stream()
                      .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                      .count()
                  >= wanted)
          .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (CompletionException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("the data are in place, but the hub isn't ready within --timeout. To see why, run:"
                  + " kubectl -n %s describe pods -l %s=%s")
              .formatted(namespace(), ChartDeployment.NAME_LABEL, InstalledHub.NAME));
    }
  }
}
