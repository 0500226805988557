package io.upm.runtime.unit;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Unit;
import io.upm.runtime.unit.pod.PodIds;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the {@link PodIds} that a namespace assigns. A Unit keeps its ids for good, so a result is
 * shared only with Units that existed before it was read. Thread-safe.
 */
final class NamespaceIds {
  private static final Duration LIFETIME = Duration.ofSeconds(30);

  /** Creation times are rounded down to seconds, and come from another clock. */
  private static final Duration CLOCK_MARGIN = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final InstantSource clock;
  private final Map<String, Read> recent = new ConcurrentHashMap<>();

  private record Read(Optional<PodIds> ids, Instant at) {}

  NamespaceIds(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  Optional<PodIds> of(Unit unit) {
    String namespace = unit.getMetadata().getNamespace();
    Instant created = Instant.parse(unit.getMetadata().getCreationTimestamp());
    Instant now = clock.instant();
    recent.values().removeIf(read -> read.at().plus(LIFETIME).isBefore(now));
    Read last = recent.get(namespace);
    if (last == null || last.at().isBefore(created.plus(CLOCK_MARGIN))) {
      last = new Read(read(namespace), now);
      recent.put(namespace, last);
    }
    return last.ids();
  }

  private Optional<PodIds> read(String namespace) {
    try {
      return Optional.ofNullable(client.namespaces().withName(namespace).get())
          .flatMap(PodIds::assignedBy);
    } catch (KubernetesClientException e) {
      // A runtime with a custom RBAC role may not be allowed to read namespaces.
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
