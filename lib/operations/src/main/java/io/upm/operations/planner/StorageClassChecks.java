package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.upm.api.Names;
import io.upm.operations.NamespaceReader;
import io.upm.records.size.TypedSize;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks a plan against the cluster's StorageClasses. */
record StorageClassChecks(NamespaceReader cluster) {
  Optional<StorageClass> find(@Nullable String name) {
    return cluster.client().resources(StorageClass.class).list().getItems().stream()
        .filter(one -> one.getMetadata().getName().equals(name))
        .findFirst();
  }

  /** Says that a PVC is smaller than this size and can't grow, if its class is readable. */
  Optional<String> impossibleGrowth(PersistentVolumeClaim pvc, String desired) {
    String className = pvc.getSpec().getStorageClassName();
    return TypedSize.parse(desired)
        .flatMap(wanted ->
            TypedSize.parse(sizeOf(pvc)).filter(kept -> kept.bytes().compareTo(wanted.bytes()) < 0))
        .filter(_ -> !pvc.isMarkedForDeletion())
        .flatMap(_ -> NamespaceReader.ifReadable(() -> find(className)))
        .flatMap(found -> found)
        .filter(storage -> !Boolean.TRUE.equals(storage.getAllowVolumeExpansion()))
        .map(_ ->
            "The PVC %s can't grow to %s, because StorageClass %s doesn't allow expansion."
                .formatted(pvc.getMetadata().getName(), desired, className));
  }

  /** Says why a set's PVCs can't follow a change of its spec. A new class replaces them instead. */
  Optional<String> impossibleGrowth(String set, JsonNode before, JsonNode after) {
    if (!before.findValues("storageClassName").equals(after.findValues("storageClassName"))) {
      return Optional.empty();
    }
    Map<String, String> sizes = sizes(after);
    sizes.entrySet().removeAll(sizes(before).entrySet());
    return sizes.entrySet().stream()
        .flatMap(size ->
            NamespaceReader.ifReadable(() ->
                cluster.find(
                    PersistentVolumeClaim.class, Names.claim(Names.unit(set, 0), size.getKey())))
                .flatMap(found -> found)
                .flatMap(pvc -> impossibleGrowth(pvc, size.getValue()))
                .stream())
        .findFirst();
  }

  private static Map<String, String> sizes(JsonNode spec) {
    var sizes = new TreeMap<String, String>();
    sizes.put("data", spec.path("storageSize").asText());
    spec.path("storages")
        .forEach(volume -> {
          if (volume.has("size")) {
            sizes.put(volume.path("name").asText(), volume.path("size").asText());
          }
        });
    return sizes;
  }

  static String sizeOf(PersistentVolumeClaim pvc) {
    return String.valueOf(pvc.getSpec().getResources().getRequests().get("storage"));
  }
}
