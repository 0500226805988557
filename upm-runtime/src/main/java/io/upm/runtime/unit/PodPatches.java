package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.PodMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Patches the labels and annotations of running Pods. The same patch isn't repeated within a short
 * time. If another controller or an admission webhook reverts it, the two would otherwise fight
 * forever.
 */
final class PodPatches {
  private static final Logger LOG = LoggerFactory.getLogger(PodPatches.class);
  private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);

  private record Written(String podUid, String patch, Instant at) {}

  private final KubernetesClient client;
  private final Map<UnitKey, Written> written = new ConcurrentHashMap<>();

  PodPatches(KubernetesClient client) {
    this.client = client;
  }

  void patch(Pod pod, String patch, Instant now) {
    var key = UnitKey.of(pod);
    Written last = written.get(key);
    if (last != null
        && last.podUid().equals(pod.getMetadata().getUid())
        && last.patch().equals(patch)
        && now.isBefore(last.at().plus(REPEAT_INTERVAL))) {
      LOG.debug(
          "not patching Pod {}, because the same patch was recently applied and" + " reverted: {}",
          key,
          patch);
      return;
    }
    client.resource(pod).patch(context(PatchType.JSON_MERGE), patch);
    written.put(key, new Written(pod.getMetadata().getUid(), patch, now));
  }

  /**
   * Restores the labels of a Pod that exists but is missing from the cache, because it lost the
   * label that the informer selects by. Writes nothing if the cache is only stale.
   */
  void restoreLabels(Pod live, Pod desired) {
    Pod labels = new Pod();
    labels.setMetadata(
        new ObjectMetaBuilder()
            .withLabels(desired.getMetadata().getLabels())
            .withAnnotations(live.getMetadata().getAnnotations())
            .build());
    PodMetadata.patch(live, labels, DecideUnit.FIELD_MANAGER)
        .ifPresent(patch -> client.resource(live).patch(context(PatchType.JSON_MERGE), patch));
  }

  void forget(UnitKey key) {
    written.remove(key);
  }

  static PatchContext context(PatchType type) {
    return new PatchContext.Builder()
        .withPatchType(type)
        .withFieldManager(DecideUnit.FIELD_MANAGER)
        .build();
  }
}
