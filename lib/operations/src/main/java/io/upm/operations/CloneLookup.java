package io.upm.operations;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Clone;
import java.net.HttpURLConnection;
import java.util.Optional;

/** Finds the Clone that has a UnitSet's name. */
public record CloneLookup(KubernetesClient client, String namespace, String name) {
  /** Returns empty also if the user may not read Clones. */
  public Optional<Clone> find() {
    try {
      return Optional.ofNullable(
          client.resources(Clone.class).inNamespace(namespace).withName(name).get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the refusal for a UnitSet that doesn't exist. A Clone says why it has none. */
  public ViewException missingSet(String what) {
    return find()
        .map(Clone::getStatus)
        .map(status ->
            new ViewException(
                ViewException.Kind.NOT_FOUND,
                "Clone %s has no server. %s"
                    .formatted(
                        name,
                        status.phase().isIdle() ? status.message() : "Its data are being copied.")))
        .orElseGet(() -> ViewException.notFound(what, name, namespace));
  }
}
