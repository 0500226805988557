package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.Unit;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads where a Unit runs and what its volumes allow. PersistentVolumes are only fetched when the
 * node is lost, because nothing else depends on them.
 */
final class Places {
  /** Node affinity keys that tie a volume to one node. Others, such as the zone, allow several. */
  private static final Set<String> ONE_NODE = Set.of(Names.LABEL_HOST, "metadata.name");

  private final KubernetesClient client;
  private volatile @Nullable ClusterNodes nodes;
  private volatile @Nullable StorageClasses classes;

  Places(KubernetesClient client) {
    this.client = client;
  }

  void watch(ClusterNodes ofCluster, StorageClasses storage) {
    nodes = ofCluster;
    classes = storage;
  }

  UnitView.Place observe(Unit unit, UnitView.Children children) {
    ClusterNodes known = nodes;
    Optional<NodeState> node =
        known == null ? Optional.empty() : children.pod().flatMap(Places::nodeOf).map(known::get);
    boolean lost = node.filter(state -> !state.isReady()).isPresent();
    return new UnitView.Place(
        node,
        lost ? bound(children.claims()) : List.of(),
        fixed(unit, children.claims()),
        children.pod().isPresent() ? List.of() : unbound(unit, children.claims()),
        classless(unit, children.claims()),
        PodIds.areOpen(children) ? ids(unit) : Optional.empty());
  }

  private Optional<PodIds> ids(Unit unit) {
    try {
      return Optional.ofNullable(
              client.namespaces().withName(unit.getMetadata().getNamespace()).get())
          .flatMap(PodIds::givenBy);
    } catch (KubernetesClientException e) {
      // A runtime with a custom RBAC role may not be allowed to read namespaces.
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Map<String, String> classless(Unit unit, Map<String, PersistentVolumeClaim> claims) {
    StorageClasses known = classes;
    if (known == null) {
      return Map.of();
    }
    var classless = new TreeMap<String, String>();
    for (var template : unit.getSpec().volumeClaimTemplates()) {
      PersistentVolumeClaim claim = claims.get(ClaimObjects.name(unit, template));
      if (claim != null && isPending(claim) && known.lacks(claim.getSpec())) {
        String wanted = claim.getSpec().getStorageClassName();
        classless.put(claim.getMetadata().getName(), wanted == null ? "" : wanted);
      }
    }
    return classless;
  }

  /** Returns the PVCs that bind without a Pod and aren't bound yet. */
  private List<String> unbound(Unit unit, Map<String, PersistentVolumeClaim> claims) {
    return unit.getSpec().volumeClaimTemplates().stream()
        .filter(template -> storage(template.spec()).filter(Places::bindsAtOnce).isPresent())
        .map(template -> ClaimObjects.name(unit, template))
        .filter(name -> isPending(claims.get(name)))
        .toList();
  }

  private static boolean isPending(@Nullable PersistentVolumeClaim claim) {
    String phase = claim == null || claim.getStatus() == null ? null : claim.getStatus().getPhase();
    return phase == null || "Pending".equals(phase);
  }

  private static boolean bindsAtOnce(StorageClass storage) {
    return !"WaitForFirstConsumer".equals(storage.getVolumeBindingMode());
  }

  private Optional<StorageClass> storage(PersistentVolumeClaimSpec claim) {
    StorageClasses known = classes;
    return known == null ? Optional.empty() : known.of(claim);
  }

  private static Optional<String> nodeOf(Pod pod) {
    return Optional.ofNullable(pod.getSpec() == null ? null : pod.getSpec().getNodeName());
  }

  private List<String> bound(Map<String, PersistentVolumeClaim> claims) {
    return claims.values().stream()
        .filter(claim -> volume(claim).filter(Places::isBound).isPresent())
        .map(claim -> claim.getMetadata().getName())
        .sorted()
        .toList();
  }

  private Optional<PersistentVolume> volume(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getVolumeName())
        .map(name -> client.persistentVolumes().withName(name).get());
  }

  private static boolean isBound(PersistentVolume volume) {
    var affinity = volume.getSpec().getNodeAffinity();
    return affinity != null
        && affinity.getRequired() != null
        && affinity.getRequired().getNodeSelectorTerms().stream().anyMatch(Places::namesNode);
  }

  private static boolean namesNode(NodeSelectorTerm term) {
    return term.getMatchExpressions().stream().anyMatch(one -> ONE_NODE.contains(one.getKey()))
        || term.getMatchFields().stream().anyMatch(one -> ONE_NODE.contains(one.getKey()));
  }

  private Map<String, String> fixed(Unit unit, Map<String, PersistentVolumeClaim> claims) {
    var fixed = new TreeMap<String, String>();
    ClaimObjects.growing(unit, claims)
        .forEach((name, claim) -> obstacle(claim).ifPresent(why -> fixed.put(name, why)));
    return fixed;
  }

  private Optional<String> obstacle(PersistentVolumeClaim claim) {
    String name = claim.getSpec().getStorageClassName();
    if (name == null || name.isEmpty()) {
      return Optional.of("it has no StorageClass");
    }
    return storage(claim.getSpec())
            .filter(storage -> Boolean.TRUE.equals(storage.getAllowVolumeExpansion()))
            .isPresent()
        ? Optional.empty()
        : Optional.of("StorageClass \"%s\" does not allow volume expansion".formatted(name));
  }
}
