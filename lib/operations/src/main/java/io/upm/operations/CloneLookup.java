package io.upm.operations;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Clone;
import java.net.HttpURLConnection;
import java.util.Optional;

/** Finds the Clones of a namespace, and relates them to their UnitSets and sources. */
public record CloneLookup(NamespaceReader cluster) {
  /** Returns empty also if the user may not read Clones. */
  public Optional<Clone> find(String name) {
    return cluster.findIfReadable(Clone.class, name);
  }

  /** Returns the refusal for a UnitSet that doesn't exist. A Clone says why it has none. */
  public ViewException missingSet(String what, String name) {
    return find(name)
        .map(Clone::getStatus)
        .map(status ->
            new ViewException(
                ViewException.Kind.NOT_FOUND,
                "Clone %s has no server. %s"
                    .formatted(
                        name,
                        status.phase().isIdle() ? status.message() : "Its data are being copied.")))
        .orElseGet(() -> ViewException.notFound(what, name, cluster.namespace()));
  }
}
