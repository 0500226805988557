package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Owners;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives objects that UPM created their controller back. Velero restores objects without owner
 * references, and a deletion with {@code --cascade=orphan} removes them.
 *
 * <p>The caller finds the candidates by name or label. An object that has a controller, or lacks
 * UPM's own marks, is never adopted.
 *
 * @param fieldManager the manager that applies the owner's children
 */
public record Adoption(KubernetesClient client, String fieldManager) {
  private static final Logger LOG = LoggerFactory.getLogger(Adoption.class);

  /** Whether UPM created the object, and it has no controller now. */
  public static boolean isOrphan(HasMetadata object) {
    ObjectMeta metadata = object.getMetadata();
    return Owners.controllerOf(object).isEmpty()
        && !object.isMarkedForDeletion()
        && (Applier.hasApplied(object)
            || metadata.getAnnotations().containsKey(Names.ANNOTATION_TEMPLATE)
            || Names.RUNTIME_NAME.equals(metadata.getLabels().get("app.kubernetes.io/managed-by")));
  }

  /** Adopts the orphans among the candidates, and returns whether there were any. */
  public boolean adoptOrphans(HasMetadata owner, List<? extends HasMetadata> candidates) {
    var orphans = candidates.stream().filter(Adoption::isOrphan).toList();
    // A cached object may be trimmed or outdated.
    orphans.stream()
        .<HasMetadata>flatMap(cached -> Stream.ofNullable(client.resource(cached).get()))
        .forEach(live -> adopt(Owners.controller(owner), live));
    return !orphans.isEmpty();
  }

  /** Returns the object with this controller if it was an orphan, and otherwise unchanged. */
  public <T extends HasMetadata> T adopt(OwnerReference owner, T live) {
    ObjectMeta metadata = live.getMetadata();
    if (!isOrphan(live) || !isAlive(owner, metadata.getNamespace())) {
      return live;
    }
    LOG.info(
        "{} {} adopts {} {}/{}",
        owner.getKind(),
        owner.getName(),
        live.getKind(),
        metadata.getNamespace(),
        metadata.getName());
    var changes = new HashMap<String, Object>();
    changes.put("resourceVersion", metadata.getResourceVersion());
    changes.put(
        "ownerReferences",
        Stream.concat(metadata.getOwnerReferences().stream(), Stream.of(owner)).toList());
    if (Applier.hasApplied(live) && OwnedFields.of(live, fieldManager, "Apply").isEmpty()) {
      changes.put("managedFields", withCreatorAsApplier(metadata.getManagedFields()));
    }
    return MetadataPatch.merge(client, live, changes);
  }

  /** The garbage collector would delete the child of an owner that only the cache still has. */
  private boolean isAlive(OwnerReference owner, String namespace) {
    HasMetadata live =
        client
            .genericKubernetesResources(owner.getApiVersion(), owner.getKind())
            .inNamespace(namespace)
            .withName(owner.getName())
            .get();
    return live != null
        && !live.isMarkedForDeletion()
        && live.getMetadata().getUid().equals(owner.getUid());
  }

  /** An apply can't remove a field that belongs to the tool which recreated the object. */
  private List<ManagedFieldsEntry> withCreatorAsApplier(List<ManagedFieldsEntry> entries) {
    return entries.stream()
        .map(entry ->
            entry.getFieldsV1() != null
                    && CanonicalJson.tree(entry.getFieldsV1())
                        .at("/f:metadata/f:annotations")
                        .has("f:" + Applier.ANNOTATION_HASH)
                ? entry.edit().withManager(fieldManager).withOperation("Apply").build()
                : entry)
        .toList();
  }
}
