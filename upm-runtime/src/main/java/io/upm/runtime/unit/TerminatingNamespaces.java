package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Speeds up the deletion of namespaces that contain Units.
 *
 * <p>Kubernetes estimates how long the Pods may take to terminate, and checks the namespace again
 * only after half of that time, even if they are gone sooner. But it also checks shortly after the
 * Namespace is updated, so this class annotates it when the last Pod is gone. A Pod that stops
 * slowly still gets its full grace period.
 */
final class TerminatingNamespaces {
  private static final Logger LOG = LoggerFactory.getLogger(TerminatingNamespaces.class);

  /** The patch is constant, so repeating it changes nothing. */
  private static final String UNITS_GONE =
      "{\"metadata\":{\"annotations\":{\"%s\":\"true\"}}}".formatted(Names.ANNOTATION_UNITS_GONE);

  private static final PatchContext PATCH =
      new PatchContext.Builder()
          .withPatchType(PatchType.JSON_MERGE)
          .withFieldManager(DecideUnit.FIELD_MANAGER)
          .build();

  private final KubernetesClient client;

  TerminatingNamespaces(KubernetesClient client) {
    this.client = client;
  }

  /** Called when no Unit in a namespace has a Pod any more. Doesn't block. */
  void onLastPodDeleted(String namespace) {
    Thread.ofVirtual().name("emptied-" + namespace).start(() -> annotateIfTerminating(namespace));
  }

  private void annotateIfTerminating(String name) {
    Resource<Namespace> namespace = client.namespaces().withName(name);
    try {
      Namespace live = namespace.get();
      if (live != null && live.getMetadata().getDeletionTimestamp() != null) {
        LOG.info("namespace {} is being deleted, and the last Pod of its Units is gone", name);
        namespace.patch(PATCH, UNITS_GONE);
      }
    } catch (KubernetesClientException e) {
      // This is only an optimization. The namespace is deleted anyway, just later.
      LOG.info("can't annotate terminating namespace {}: {}", name, e.getMessage());
    }
  }
}
