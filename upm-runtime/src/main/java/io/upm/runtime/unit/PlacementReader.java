package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Unit;
import java.time.InstantSource;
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
final class PlacementReader {
  /** Node affinity keys that tie a volume to one node. Others, such as the zone, allow several. */
  private static final Set<String> SINGLE_NODE_KEYS = Set.of(Names.LABEL_HOST, "metadata.name");

  private final KubernetesClient client;
  private final NamespaceIds namespaceIds;
  private volatile @Nullable ClusterNodes nodes;
  private volatile @Nullable StorageClasses classes;

  PlacementReader(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.namespaceIds = new NamespaceIds(client, clock);
  }

  void watch(ClusterNodes ofCluster, StorageClasses storage) {
    nodes = ofCluster;
    classes = storage;
  }

  UnitView.UnitPlacement observe(Unit unit, UnitView.Children children) {
    ClusterNodes known = nodes;
    Optional<NodeState> node =
        known == null
            ? Optional.empty()
            : children.pod().flatMap(PlacementReader::nodeOf).map(known::get);
    boolean lost = node.filter(state -> !state.isReady()).isPresent();
    return new UnitView.UnitPlacement(
        node,
        lost ? nodeLocalClaims(children.claims()) : List.of(),
        notExpandableClaims(unit, children.claims()),
        children.pod().isPresent() ? List.of() : unboundClaims(unit, children.claims()),
        claimsWithMissingClass(unit, children.claims()),
        UnitIds.canBeChosen(children) ? namespaceIds.of(unit) : Optional.empty());
  }

  private Map<String, String> claimsWithMissingClass(
      Unit unit, Map<String, PersistentVolumeClaim> claims) {
    StorageClasses known = classes;
    if (known == null) {
      return Map.of();
    }
    var classless = new TreeMap<String, String>();
    for (var template : unit.getSpec().volumeClaimTemplates()) {
      PersistentVolumeClaim claim = claims.get(ClaimObjects.name(unit, template));
      if (claim != null && isPending(claim) && known.isClassMissing(claim.getSpec())) {
        String className = claim.getSpec().getStorageClassName();
        classless.put(claim.getMetadata().getName(), className == null ? "" : className);
      }
    }
    return classless;
  }

  /** Returns the PVCs that bind without a Pod and aren't bound yet. */
  private List<String> unboundClaims(Unit unit, Map<String, PersistentVolumeClaim> claims) {
    return unit.getSpec().volumeClaimTemplates().stream()
        .filter(template -> {
          // A restored PVC may have another class, which binds only once there is a Pod.
          PersistentVolumeClaim live = claims.get(ClaimObjects.name(unit, template));
          return storageClassOf(
                  live != null && UnboundClaims.awaitsData(live) ? live.getSpec() : template.spec())
              .filter(PlacementReader::bindsImmediately)
              .isPresent();
        })
        .map(template -> ClaimObjects.name(unit, template))
        .filter(name -> isPending(claims.get(name)))
        .toList();
  }

  private static boolean isPending(@Nullable PersistentVolumeClaim claim) {
    String phase = claim == null || claim.getStatus() == null ? null : claim.getStatus().getPhase();
    return phase == null || "Pending".equals(phase);
  }

  private static boolean bindsImmediately(StorageClass storage) {
    return !"WaitForFirstConsumer".equals(storage.getVolumeBindingMode());
  }

  private Optional<StorageClass> storageClassOf(PersistentVolumeClaimSpec claim) {
    StorageClasses known = classes;
    return known == null ? Optional.empty() : known.of(claim);
  }

  private static Optional<String> nodeOf(Pod pod) {
    return Optional.ofNullable(pod.getSpec() == null ? null : pod.getSpec().getNodeName());
  }

  private List<String> nodeLocalClaims(Map<String, PersistentVolumeClaim> claims) {
    return claims.values().stream()
        .filter(claim -> volume(claim).filter(PlacementReader::isNodeLocal).isPresent())
        .map(claim -> claim.getMetadata().getName())
        .sorted()
        .toList();
  }

  private Optional<PersistentVolume> volume(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getVolumeName())
        .map(name -> client.persistentVolumes().withName(name).get());
  }

  private static boolean isNodeLocal(PersistentVolume volume) {
    var affinity = volume.getSpec().getNodeAffinity();
    return affinity != null
        && affinity.getRequired() != null
        && affinity.getRequired().getNodeSelectorTerms().stream()
            .anyMatch(PlacementReader::namesNode);
  }

  private static boolean namesNode(NodeSelectorTerm term) {
    return term.getMatchExpressions().stream()
            .anyMatch(one -> SINGLE_NODE_KEYS.contains(one.getKey()))
        || term.getMatchFields().stream().anyMatch(one -> SINGLE_NODE_KEYS.contains(one.getKey()));
  }

  private Map<String, String> notExpandableClaims(
      Unit unit, Map<String, PersistentVolumeClaim> claims) {
    var fixed = new TreeMap<String, String>();
    ClaimObjects.growing(unit, claims)
        .forEach(
            (name, claim) -> whyNotExpandable(claim).ifPresent(reason -> fixed.put(name, reason)));
    return fixed;
  }

  private Optional<String> whyNotExpandable(PersistentVolumeClaim claim) {
    String name = claim.getSpec().getStorageClassName();
    if (name == null || name.isEmpty()) {
      return Optional.of("it has no StorageClass");
    }
    return storageClassOf(claim.getSpec())
            .filter(storage -> Boolean.TRUE.equals(storage.getAllowVolumeExpansion()))
            .isPresent()
        ? Optional.empty()
        : Optional.of("StorageClass \"%s\" does not allow volume expansion".formatted(name));
  }
}
