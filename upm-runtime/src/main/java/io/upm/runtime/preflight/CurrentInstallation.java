package io.upm.runtime.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.net.HttpURLConnection;
import java.util.List;

/** The objects of an installation that decide whether it can be upgraded. */
public record CurrentInstallation(List<Deployment> runtimes, List<UnitSet> sets, List<Unit> units) {
  /** Reads them from all namespaces. */
  public static CurrentInstallation read(KubernetesClient client) {
    return new CurrentInstallation(
        readRuntimes(client), list(client, UnitSet.class), list(client, Unit.class));
  }

  public static List<Deployment> readRuntimes(KubernetesClient client) {
    return client
        .apps()
        .deployments()
        .inAnyNamespace()
        .withLabel(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
        .list()
        .getItems();
  }

  /** Argo CD runs the hook for the first installation too, before it creates the CRDs. */
  private static <T extends HasMetadata> List<T> list(KubernetesClient client, Class<T> kind) {
    try {
      return client.resources(kind).inAnyNamespace().list().getItems().stream()
          .filter(object -> !object.isMarkedForDeletion())
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }
}
