package io.upm.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.BackupStore;
import io.upm.api.VersionSkewModule;
import io.upm.runtime.plan.DryRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the objects of a plan that its other manifests can depend on. */
final class PlannedObjects {
  private final List<HasMetadata> references = new ArrayList<>();
  private final Set<String> namespaces = new HashSet<>();

  void add(DryRun.Result result) {
    JsonNode object = result.after();
    switch (object.path("kind").asText()) {
      case "Secret" -> references.add(Serialization.unmarshal(object.toString(), Secret.class));
      case "ConfigMap" ->
          references.add(Serialization.unmarshal(object.toString(), ConfigMap.class));
      case "BackupStore" ->
          references.add(VersionSkewModule.serialization().convertValue(object, BackupStore.class));
      case "Namespace", "Project" -> namespaces.add(object.path("metadata").path("name").asText());
      default -> {}
    }
  }

  /** The Secrets, ConfigMaps and BackupStores, in the order in which they would be applied. */
  List<HasMetadata> references() {
    return List.copyOf(references);
  }

  boolean createsNamespace(String name) {
    return namespaces.contains(name);
  }
}
