package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.upm.runtime.topology.catalog.ObjectKey;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the latest known state of one topology object, and writes its status.
 *
 * <p>Status is replaced as a whole, on condition that the resource version is the reconciled one. A
 * concurrent write wins, and the reconciliation is repeated. So a deposed leader can never undo the
 * persisted memory.
 *
 * <p>Not thread-safe, except for {@link #isOwnWrite}.
 */
final class TopologyStatusWriter {
  /** Thrown if someone else has changed or deleted the object. */
  static final class StatusConflictException extends Exception {
    private static final long serialVersionUID = 1L;
  }

  /**
   * The last status that was sent, and the API server's response, in which fields may be pruned.
   */
  private record Written(JsonNode desired, TopologyResource result, long nanoTime) {}

  private static final JsonMapper MAPPER = new JsonMapper();

  /** Shorter than the time for which any leader may act without renewing its lease. */
  private static final Duration RECENT_WRITE = Duration.ofSeconds(3);

  private static final int CONFLICT = 409;
  private static final int NOT_FOUND = 404;

  private final MixedOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>>
      objects;
  private final ObjectKey key;
  private final Supplier<Optional<TopologyResource>> cache;
  private @Nullable TopologyResource latest;
  private volatile @Nullable Written written;

  TopologyStatusWriter(
      MixedOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>> objects,
      ObjectKey key,
      Supplier<Optional<TopologyResource>> cache) {
    this.objects = objects;
    this.key = key;
    this.cache = cache;
  }

  /**
   * Returns the object, or empty if it was deleted. Reads from the API server the first time and
   * after {@link #invalidate}. Otherwise returns the newer of the cached object and the last write.
   */
  Optional<TopologyResource> current() {
    TopologyResource known = latest;
    if (known == null) {
      var read =
          Optional.ofNullable(objects.inNamespace(key.namespace()).withName(key.name()).get())
              .map(TopologyResource::new);
      latest = read.orElse(null);
      return read;
    }
    return cache.get().map(cached -> TopologyResource.newer(known, cached));
  }

  /** Makes the next {@link #current} read from the API server. */
  void invalidate() {
    latest = null;
  }

  /** Whether this state of the object is the result of this writer's last write. */
  boolean isOwnWrite(TopologyResource object) {
    Written last = written;
    return last != null && last.result().resourceVersion().equals(object.resourceVersion());
  }

  /**
   * Whether the object is unchanged since a very recent write by this writer, which proves that no
   * other runtime has made a decision about it.
   */
  boolean hasJustWritten(TopologyResource object) {
    Written last = written;
    return last != null
        && last.result().resourceVersion().equals(object.resourceVersion())
        && System.nanoTime() - last.nanoTime() < RECENT_WRITE.toNanos();
  }

  /**
   * Writes the status if needed.
   *
   * @param base the state of the object that the status describes
   * @return whether it was written
   * @throws StatusConflictException if the object has changed since that state
   */
  boolean write(TopologyResource base, JsonNode desired) throws StatusConflictException {
    Written last = written;
    JsonNode baseline = base.status();
    Duration age = StatusDocument.GAUGE_INTERVAL;
    if (last != null) {
      boolean ours = baseline.equals(last.result().status());
      baseline = ours ? last.desired() : baseline;
      age = Duration.ofNanos(System.nanoTime() - last.nanoTime());
    }
    if (!StatusDocument.needsWrite(baseline, desired, age)) {
      return false;
    }
    var result = new TopologyResource(replace(base, desired));
    latest = result;
    written = new Written(desired, result, System.nanoTime());
    return true;
  }

  private GenericKubernetesResource replace(TopologyResource base, JsonNode desired)
      throws StatusConflictException {
    GenericKubernetesResource next =
        new GenericKubernetesResourceBuilder(base.raw())
            .addToAdditionalProperties("status", MAPPER.convertValue(desired, Map.class))
            .build();
    try {
      return objects.inNamespace(key.namespace()).resource(next).updateStatus();
    } catch (KubernetesClientException e) {
      if (e.getCode() == CONFLICT || e.getCode() == NOT_FOUND) {
        invalidate();
        throw new StatusConflictException();
      }
      throw e;
    }
  }
}
