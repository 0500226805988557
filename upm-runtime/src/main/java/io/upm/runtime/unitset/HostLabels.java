package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the nodes' label {@code kubernetes.io/hostname}, which node affinity matches. It often
 * equals the node's name, but doesn't have to (Kubernetes, "Well-Known Labels"). Values are cached,
 * because they hardly ever change.
 */
final class HostLabels {
  private static final long TTL_NANOS = Duration.ofMinutes(10).toNanos();

  private record CachedLabel(String label, long nanoTime) {}

  private final KubernetesClient client;
  private final Map<String, CachedLabel> cache = new ConcurrentHashMap<>();

  HostLabels(KubernetesClient client) {
    this.client = client;
  }

  /** Returns the label by node name, for the nodes that exist. */
  SortedMap<String, String> of(Collection<String> nodes) {
    var labels = new TreeMap<String, String>();
    for (String node : nodes) {
      CachedLabel last = cache.get(node);
      if (last == null || System.nanoTime() - last.nanoTime() > TTL_NANOS) {
        read(node)
            .ifPresentOrElse(
                label -> cache.put(node, new CachedLabel(label, System.nanoTime())),
                () -> cache.remove(node));
      }
      Optional.ofNullable(cache.get(node)).ifPresent(found -> labels.put(node, found.label()));
    }
    return labels;
  }

  private Optional<String> read(String node) {
    try {
      return Optional.ofNullable(client.nodes().withName(node).get())
          .map(Node::getMetadata)
          .map(metadata -> metadata.getLabels())
          .map(labels -> labels.get(Names.LABEL_HOST));
    } catch (KubernetesClientException e) {
      if (e.getCode() == 403) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
